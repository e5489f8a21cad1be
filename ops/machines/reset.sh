# Ends all that was started on a machine since its boot, and empties its packet filter and its journal. Prints the units
# that are left, and then the processes. Run by `sh -eu` as root on the machine.
#   reset.sh            changes nothing; waits for the end of the boot
#   reset.sh PID…       keeps these processes
if [ $# = 0 ]; then
  systemctl is-system-running --wait >/dev/null || true
else
  for process in /proc/[0-9]*; do
    case " $* $$ " in
      *" ${process#/proc/} "*) ;;
      *) kill -KILL "${process#/proc/}" 2>/dev/null || true ;;
    esac
  done
  # systemd would start the killed node again.
  if [ -e /etc/systemd/system/engram.service ]; then
    systemctl stop engram
    systemctl reset-failed
  fi
  nft flush ruleset
  journalctl --quiet --rotate --vacuum-size=1
fi
systemctl list-units --type=service,timer,path,socket --plain --no-legend --full
for process in /proc/[0-9]*; do
  [ "$process" = "/proc/$$" ] || echo "$process"
done
