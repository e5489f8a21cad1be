#!/bin/sh
# Mounts a writable layer on top of read-only ones.
#   mount-overlay.sh NAME OPTIONS FOLDER
options=$2
# In a container without root, no folder could otherwise be renamed or replaced.
if [ -e /proc/self/uid_map ] && ! grep -q ' 4294967295$' /proc/self/uid_map; then options=$options,userxattr; fi
exec mount -t overlay "$1" -o "$options" "$3"
