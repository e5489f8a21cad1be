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
