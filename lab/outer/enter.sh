#!/bin/bash
# Prepares the outer container for machines, then runs a command. The current folder is the user's project.
#   enter.sh COMMAND…
set -euo pipefail

# Version 2 gives no controllers to the children of a group that has processes.
enable_controllers() {
  local tree=/sys/fs/cgroup pid pids
  [ -w $tree/cgroup.freeze ] || return 0
  mapfile -t pids <$tree/cgroup.procs
  # 0 is a process outside the container, so the group is not ours.
  [[ " ${pids[*]} " != *' 0 '* ]] || return 0
  mkdir -p $tree/init
  for pid in "${pids[@]}"; do echo "$pid" 2>/dev/null >$tree/init/cgroup.procs || [ ! -e "/proc/$pid" ]; done
  sed 's/[a-z_]\+/+&/g' $tree/cgroup.controllers >$tree/cgroup.subtree_control
}

# Prints a map in which an id and root change places.
print_swap() {
  local kind=$1 id=$2
  ((id == 0)) || printf '%s ' "$kind:0:$id:1"
  ((id <= 1)) || printf '%s ' "$kind:1:1:$((id - 1))"
  printf %s "$kind:$id:0:1 $kind:$((id + 1)):$((id + 1)):$((4294967294 - id))"
}

# What root creates here then belongs to the project's owner from the start, even if the container is killed.
map_owner() {
  mount --rbind -o "X-mount.idmap=$(print_swap u "$(stat -c %u .)") $(print_swap g "$(stat -c %g .)")" "$PWD" "$PWD" 2>/dev/null &&
    cd "$PWD" && [ -O . ]
}

has_foreign_modules() {
  [ -f package-lock.json ] || return
  [ "${LAB_OUTER_SYSTEM:-Linux}" != Linux ] ||
    jq -e 'any(.packages[]; .os == ["darwin"] or .os == ["win32"])' node_modules/.package-lock.json &>/dev/null
}

cover_modules() {
  local own
  own=$XDG_CACHE_HOME/modules/$(cat package-lock.json - <<<"$PWD" | sha256sum | cut -c 1-16)
  mkdir -p "$own" node_modules
  mount --bind "$own" node_modules
  {
    flock 9
    [ ! -e "$own.complete" ] || return 0
    echo "runbook-lab: installing the project's npm packages for Linux; your node_modules stay as they are"
    npm ci --include=dev --no-audit --no-fund </dev/null
    touch "$own.complete"
  } 9>"$own.lock" >&2
}

if [ ! -d /run/lab-sysfs/kernel ]; then
  # Without root, `ip netns` may mount /sys only while another copy of it is fully visible.
  mount --mkdir -t sysfs sysfs /run/lab-sysfs ||
    { echo 'runbook-lab: start this container with --privileged, and with a network of its own' >&2 && exit 3; }
  enable_controllers
  if [ ! -O . ] && ! map_owner; then
    echo 'runbook-lab: cannot map owners on this file system, so new files belong to root until the command ends' >&2
    git config --system --add safe.directory "$PWD"
    exec bash "${0%/*}/hand-back.sh" . -- bash "$0" "$@"
  fi
fi
umask "${LAB_OUTER_UMASK:-022}"
if has_foreign_modules; then cover_modules; fi
PATH=$PWD/node_modules/.bin:$PATH:/opt/lab/package/lab/bin:/opt/lab/package/runner/bin
exec env -- "$@"
