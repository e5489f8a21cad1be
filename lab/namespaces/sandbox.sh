#!/bin/sh
# First process of a lab's namespaces (pid 1 there): prepares the operator's sandbox, then runs the supervisor. It
# does not exec the supervisor, because pid 1 has to reap all orphaned processes. It sees the files as the operator
# does; the view of protect.sh is its file descriptor 7.
#   sandbox.sh STATE-FOLDER WRITABLE-FOLDER|'' COMMAND…
set -e
case $1 in
  --protect)
    sh "${0%/*}/protect.sh" "$2" ${3:+"$3"}
    shift 3
    exec nsenter --mount=/proc/self/fd/6 env --chdir="$PWD" sh "$0" --supervise "$@" 7</proc/self/ns/mnt
    ;;
  --supervise) shift ;;
  *)
    read -r SANDBOX_PID rest </proc/self/stat # from the outer /proc: our pid as seen from outside
    export SANDBOX_PID
    mount -t proc proc /proc
    mount --bind "$1/hosts" /etc/hosts
    mount --bind "$1/passwd" /etc/passwd
    ip link set lo up
    exec unshare --mount sh "$0" --protect "$@" 6</proc/self/ns/mnt
    ;;
esac
exec 3<&0 6<&-
"$@" <&3 3<&- 7<&- &
exec 3<&- </dev/null
wait $!
