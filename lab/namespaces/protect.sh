#!/bin/sh
# Makes this mount namespace a view in which nothing of the real host can be changed but the given folders. The
# operator's `sudo` works in it, and every host begins as a copy of it.
#   protect.sh STATE-FOLDER [FOLDER…]
set -eu
# The caller may be the real root, for whom a disk is a file that can be written even on a read-only mount.
dev=$1/dev
mkdir "$dev"
mount -t tmpfs -o mode=755 tmpfs "$dev"
mkdir "$dev/pts" "$dev/shm" "$dev/layers" # the last one is for host.sh
for device in null zero full random urandom tty; do
  [ -e "/dev/$device" ] || continue
  : >"$dev/$device"
  mount --bind "/dev/$device" "$dev/$device"
done
[ ! -d /dev/pts ] || mount --rbind /dev/pts "$dev/pts"
ln -s /proc/self/fd pts/ptmx "$dev"
ln -s fd/0 "$dev/stdin"
ln -s fd/1 "$dev/stdout"
ln -s fd/2 "$dev/stderr"
# Tells the stand-in for sudo that it need not guard.
: >"$dev/host-is-protected"
# The state folder may be in /dev/shm.
[ ! -d /dev/shm ] || mount --bind /dev/shm "$dev/shm"
mount --no-mtab --move "$dev" /dev

for folder; do mount --bind "$folder" "$folder"; done
# systemd, D-Bus and Docker would make changes for whoever asks, and a socket works on a read-only mount.
find /run -type s ! -path "$1/*" 2>/dev/null | while read -r socket; do
  mount --bind /dev/null "$socket" 2>/dev/null || [ ! -S "$socket" ]
done

# is_reachable ID PATH: a mount may be hidden below another one, or in a folder that the caller cannot enter.
is_reachable() {
  grep -q "^mnt_id:[[:space:]]*$1\$" /proc/self/fdinfo/0 <"$2"
} 2>/dev/null
# The table is read first, because it changes.
mounts=$(cat /proc/self/mountinfo)
while read -r id _ _ _ point options _; do
  case $options in ro*) continue ;; esac
  # A blank in a path is \040 here.
  case $point in *\\*) point=$(printf '%s\n' "$point" | sed 's/\\/\\0/g') && point=$(printf %b "$point") ;; esac
  # Processes need their files in /proc.
  [ "$point" != /proc ] || continue
  mount --no-mtab -o "remount,bind,ro${options#rw}" "$point" 2>/dev/null || ! is_reachable "$id" "$point" ||
    { echo "Could not make $point read-only" >&2; exit 1; }
done <<MOUNTS
$mounts
MOUNTS
for folder; do mount --no-mtab -o remount,bind,rw "$folder"; done
sh "${0%/*}/protect-kernel.sh"
