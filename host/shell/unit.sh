# shellcheck shell=sh disable=SC2034,SC2086,SC2154
# What systemd and the kernel know about the service UNIT. Writes nothing, and prints no secret. Follows lists.sh.

# A host that still has the first version of control groups keeps the units in one of two folders.
for CGROUPS in /sys/fs/cgroup /sys/fs/cgroup/unified /sys/fs/cgroup/systemd; do [ ! -f $CGROUPS/cgroup.procs ] || break; done

# Asks systemd once, and sets PROPERTIES, PID, GROUP and MEMBERS, which are the ids of all the unit's processes.
# The unit's variables may hold secrets, so they are kept in VARIABLES, apart from the properties, which are printed.
load_unit() {
  wanted=Id,Type,LoadState,ActiveState,SubState,UnitFileState,Result,NeedDaemonReload,FreezerState,MainPID,NRestarts
  wanted=$wanted,InvocationID,ExecMainStartTimestamp,User,Slice,ControlGroup,CanReload,ExecStart,StateDirectory
  wanted=$wanted,FragmentPath,DropInPaths,EnvironmentFiles,Requires,BindsTo,ConsistsOf,WantedBy,RequiredBy,TriggeredBy
  wanted=$wanted,LimitNOFILESoft,LimitASSoft,LimitFSIZESoft,MemoryMax,MemoryHigh,TasksMax,CPUQuotaPerSecUSec
  wanted=$wanted,LogsDirectory,RemainAfterExit,ExecReload,ReloadResult,StatusText,ExecMainExitTimestamp,Requisite,Wants
  wanted=$wanted,Job,ConditionResult,ConditionTimestamp
  PROPERTIES='' VARIABLES='' MEMBERS=''
  for line in $(TZ=UTC systemctl show "$UNIT.service" -p "$wanted,Environment" 2>/dev/null); do
    case $line in
      Environment=*) VARIABLES=${line#*=} ;;
      *=*) case ,$wanted, in *,"${line%%=*}",*) PROPERTIES=$PROPERTIES$line$newline ;; esac ;;
    esac
  done
  read_property MainPID
  PID=${value:-0}
  read_property ControlGroup
  GROUP=${value:+$CGROUPS$value}
  [ "$PID" = 0 ] || MEMBERS=$PID$newline
  [ -z "$GROUP" ] || add_members "$GROUP"
}

# read_property NAME... sets $value to the values of these properties, one a line.
read_property() {
  value=''
  for name; do
    for line in $PROPERTIES; do
      case $line in "$name"=?*) value=${value:+$value$newline}${line#*=} ;; esac
    done
  done
}

add_members() {
  read_file "$1/cgroup.procs"
  for member in $text; do [ "$member" = "$PID" ] || MEMBERS=$MEMBERS$member$newline; done
  expand "$1/*/"
  for inner in $matches; do add_members "${inner%/}"; done
}

# report_unit [NAMES [OPTION]] prints the sections about the unit. The arguments are those of report_directives.
report_unit() {
  report unit 0 "$PROPERTIES"
  # A host whose systemctl shows no properties may still say whether the service runs.
  [ -n "$PROPERTIES" ] || ask active systemctl is-active "$UNIT"
  # systemd remembers `disabled` until its next reload.
  case $PROPERTIES in *UnitFileState=disabled*) ask enabled systemctl is-enabled "$UNIT" ;; esac
  report_start
  read_file "/proc/$PID/stat" /proc/uptime
  report process 0 "$text"
  expand "/proc/$PID/fd/*"
  count_files $matches
  read_file "$GROUP/cpu.stat" "$GROUP/memory.events"
  report usage 0 "files $count$newline$text"
  report_directives "$@"
}

# Reports what may keep systemd from starting the unit: now, if it is inactive, and at the next boot.
report_start() {
  case $PROPERTIES in *ActiveState=inactive*)
    ask starts journalctl -q -b -n 1 -o cat "UNIT=$UNIT.service" JOB_TYPE=start JOB_RESULT=done
    ask queue systemctl list-jobs --no-legend --full
    ;;
  esac
  case $PROPERTIES in *UnitFileState=enabled*)
    report cycles 0 "$(rehearse_boot 2>&1 | grep -e 'ordering cycle' -e 'Found dependency')"
    ;;
  esac
}

# Only calculates the jobs of a boot, among which systemd would break a cycle by dropping one. That takes a temporary
# folder, so it gets a /tmp of its own where it may have one.
rehearse_boot() {
  set -- timeout 3 systemd-analyze verify --man=no default.target
  if unshare -m true 2>/dev/null; then unshare -m sh -c 'mount -n -t tmpfs tmpfs /tmp; exec "$@"' sh "$@"; else "$@"; fi
}

count_files() { count=$#; }

# report_directives [NAMES [OPTION]] prints the file and the name of each line of the unit, its drop-ins and its
# environment files, in the order in which they override each other. The line itself may hold a secret, so it follows only
# if it is a harmless directive, or sets nothing but the variables NAMES. A line with --OPTION= is named after that.
report_directives() {
  names=$1 option=$2
  read_property FragmentPath DropInPaths EnvironmentFiles
  IFS=" $newline"
  set --
  for word in $value; do [ ! -f "$word" ] || [ ! -r "$word" ] || set -- "$@" "$word"; done
  IFS=$newline
  # shellcheck disable=SC2016
  ask directives awk -v names="$names" -v option="$option" '
    BEGIN {
      harmless = "^(Limit[A-Z]+|Memory[A-Za-z]+|TasksMax|CPUQuota|Type|WatchdogSec|RuntimeMaxSec|WorkingDirectory|Standard(Output|Error)|ExecStart)$"
      known = "^ *(Environment=)?(\"?((" names ")=|--)[^ ]* *)+$"
      spellings = option; gsub(/-/, ".", spellings)
    }
    { sub(/\r$/, "") }
    /^ *[A-Za-z_]+ *=/ {
      name = $0; sub(/ *=.*/, "", name); sub(/^ */, "", name)
      if (option != "" && $0 ~ ("--" spellings "=")) name = option
      shown = name ~ harmless || (names != "" && $0 ~ known)
      print FILENAME, name, (shown ? $0 : "")
    }' /dev/null "$@"
}

# A talkative service pushes systemd's reports of its failures out of the end of its log, so those are read by themselves.
report_log() {
  ask log journalctl -q -u "$UNIT.service" -n 200 -o short-unix --no-hostname
  case $PROPERTIES in
    *NRestarts=[1-9]* | *ActiveState=failed* | *SubState=*auto-restart*)
      ask exits journalctl -q "UNIT=$UNIT.service" -n 100 -o short-unix --no-hostname
      ;;
    *) report exits 0 '' ;;
  esac
}

# Runs the command HEALTHY, which gets the service's TCP addresses in LISTEN. Follows load_unit and load_sockets.
check_health() {
  case $PROPERTIES in *ActiveState=active* | *ActiveState=reloading*) ;; *) return 3 ;; esac
  [ "$HEALTHY" != true ] || return 0
  addresses=''
  for row in $SOCKETS; do
    case $row in "port${tab}tcp "*) row=${row#* } ;; *) continue ;; esac
    row=${row%% *}
    case $row in 0.0.0.0:* | '*':* | '[::]':*) row=localhost:${row##*:} ;; esac
    addresses=${addresses:+$addresses$newline}$row
  done
  LISTEN=$addresses timeout 3 sh -c "$HEALTHY"
}
