#!/bin/sh
# Makes the kernel's settings in a fresh /proc read-only, except those of the network, which each host has for itself.
set -eu
for path in /proc/sys /proc/sysrq-trigger /proc/irq /proc/bus; do
  [ ! -e "$path" ] || mount --no-mtab --bind -o ro "$path" "$path"
done
mount --no-mtab --bind /proc/sys/net /proc/sys/net
mount --no-mtab -o remount,bind,rw /proc/sys/net
