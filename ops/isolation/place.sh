#!/bin/sh
# First process of a cluster's namespaces (pid 1 there): prepares the operator's place, then runs the supervisor. It
# does not exec the supervisor, because pid 1 has to reap all orphaned processes.
#   place.sh STATE-FOLDER COMMAND…
set -e
read -r ENGRAM_PLACE_PID rest </proc/self/stat # from the outer /proc: our pid as seen from outside
export ENGRAM_PLACE_PID
mount -t proc proc /proc
mount --bind "$1/hosts" /etc/hosts
mount --bind "$1/passwd" /etc/passwd
ip link set lo up
shift
exec 3<&0
"$@" <&3 3<&- &
exec 3<&- </dev/null
wait $!
