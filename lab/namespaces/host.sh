#!/bin/sh
# First process of one host (pid 1 in its namespaces): sets up the host, then runs the script for the
# supervisor. This process sees the files as a login does; root's view of them is its file descriptor 7. It begins in
# the view of protect.sh, in which only the folders of the lab can be written.
#   HOST_FOLDER=… HOST_SECRETS='FILE…' host.sh NAME ADDRESS/BITS SCRIPT
set -e
host=$HOST_FOLDER lab=${HOST_FOLDER%/*}
# What is written to temporary folders stays in memory. Where the kernel has no overlay for users, they stay read-only.
own_temporary_folders() {
  exec 5<"$lab"
  mount -t tmpfs tmpfs /dev/layers
  cd /dev/layers
  for folder in /tmp /var/tmp /dev/shm; do
    mkdir -p -m 1777 "upper$folder" "work$folder"
    mount -t overlay -o "userxattr,lowerdir=$folder,upperdir=upper$folder,workdir=work$folder" overlay "$folder" 2>/dev/null || true
  done
  cd /
  # The lab's folder may be below one of them.
  mount --no-canonicalize --bind /proc/self/fd/5 "$lab"
  exec 5<&-
}
if [ "$1" != --as-login ]; then
  read -r pid rest </proc/self/stat # pid as seen from the operator's sandbox
  mount -t proc proc /proc
  sh "${0%/*}/protect-kernel.sh"
  own_temporary_folders
  mount --bind "$host" "$host"
  mount --bind "$lab/share" "$lab/share"
  mount -o remount,bind,ro "$lab"
  hostname "$1"
  echo "$pid"
  read -r attached # the supervisor has moved eth0 into this namespace
  ip -batch - <<BATCH
link set lo up
address add $2 dev eth0
link set eth0 up
BATCH
  exec unshare --mount sh "$0" --as-login "$3" 7</proc/self/ns/mnt
fi
# Every file belongs to the caller, so mounts take the place of owners: a login can write only in its home, and can read
# neither the data nor the secrets.
mount --bind "$host/home" "$host/home"
mount --rbind "$host" "$host"
mount -o remount,bind,ro "$host"
mount -t tmpfs -o ro,mode=000 tmpfs "$host/state"
for secret in $HOST_SECRETS; do
  [ ! -e "$host/$secret" ] || mount --bind "$host/../unreadable" "$host/$secret"
done
unset HOST_FOLDER HOST_SECRETS
exec 3<&0
nsenter --mount=/proc/1/fd/7 setpriv --bounding-set=-sys_admin sh "$2" <&3 3<&- 7<&- &
exec 3<&- </dev/null
wait $!
