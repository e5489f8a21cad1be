#!/bin/sh
# Boots one machine and execs its systemd-nspawn.
#   boot.sh CGROUP ROOT NAME NETWORK [OPTION…]
set -eu
cgroup=$1 root=$2 name=$3 network=$4
shift 4
# In a shared control group, `systemctl kill` would fail inside the machines, so each gets its own.
for tree in /sys/fs/cgroup/systemd /sys/fs/cgroup/unified /sys/fs/cgroup; do
  [ -e "$tree/cgroup.procs" ] || continue
  mkdir -p "$tree/$cgroup"
  echo "$$" >"$tree/$cgroup/cgroup.procs"
done
# Debian uses cgroup v2. A host with both versions can provide v2 to its machines.
[ ! -e /sys/fs/cgroup/unified/cgroup.procs ] || export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1
# In a container without root, /proc can be mounted only while another copy is visible, and systemd-nspawn 257 leaves
# none. This one shows no process.
if [ -e /proc/self/uid_map ] && ! grep -q ' 4294967295$' /proc/self/uid_map; then
  spare=/run/systemd/nspawn/proc-$cgroup
  unshare --pid --fork mount --mkdir -t proc proc "$spare"
  set -- "--bind=$spare:/dev/.proc" "$@"
fi
# To link the journals, it would need a machine id on the host, which containers lack.
exec systemd-nspawn --quiet --register=no --keep-unit --boot --console=pipe --directory="$root" --machine="$name" \
  --network-namespace-path="$network" --capability=CAP_NET_ADMIN --link-journal=no "$@"
