#!/bin/sh
# Prints the settings of the current network namespace, each part below a line `== NAME`.
set -eu
echo '== firewall'
nft --stateless list ruleset
echo '== routes'
printf '%s\n' 'route show table all' 'rule show' | ip -batch -
echo '== neighbours'
ip neighbour show nud permanent
echo '== interfaces'
printf '%s\n' 'link show' 'address show scope global' | ip -oneline -batch -
echo '== shaping'
{
  echo 'qdisc show'
  for device in /proc/sys/net/ipv4/neigh/*; do
    [ "${device##*/}" = default ] || printf '%s show dev %s\n' class "${device##*/}" filter "${device##*/}"
  done
} | tc -batch -
echo '== sysctl'
# Those that can be set, except for the key that the kernel draws when it first needs it.
cd /proc/sys
find net/core net/ipv4 net/ipv4/conf/all net/ipv4/conf/default -maxdepth 1 -type f -perm -600 ! -name '*_key' \
  -exec grep -H '' {} +
