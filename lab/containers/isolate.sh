#!/bin/bash
# Namespaces and control groups for programs that start containers. Runs as root, and can be nested.
#   isolate.sh start FOLDER COMMAND…   runs the command as process 1; everything in there ends with it
#   isolate.sh enter FOLDER COMMAND…   runs another command in there
# FOLDER holds /var/lib and /var/log, and names the host. With LAB_LAYERS, the root is an overlay of those folders, and
# LAB_MOUNTS has a line for each other folder that it gets: `ro` or `rw`, the path inside, the path outside.
set -euo pipefail
verb=$1 folder=$2
shift 2

is_unified() { [ -e /sys/fs/cgroup/cgroup.procs ]; }

# Prints the mount point, type and options of each hierarchy.
hierarchies() {
  awk '$3 ~ /^cgroup2?$/ && $2 ~ "^/sys/fs/cgroup" { seen[$2] = $3 " " $4 } END { for (at in seen) print at, seen[at] }' /proc/mounts
}

create_group() {
  local parent=$1 own
  # Version 2 gives no controllers to the children of a group that has processes.
  if ! is_unified; then
    own=$(awk -F: -v name="${1##*/}" '$2 == name || $2 == "name=" name || ($2 == "" && name == "unified") { print $3 }' /proc/self/cgroup)
    [ ! -d "$1$own" ] || parent=$1$own
  fi
  groups+=("$parent/${folder##*/}")
  mkdir "${groups[-1]}"
  [ ! -e "$parent/cpuset.cpu_exclusive" ] || cp "$parent"/cpuset.{cpus,mems} "${groups[-1]}"
}

remove_groups() {
  local group end=$((SECONDS + 30))
  for group in "${groups[@]}"; do
    until find "$group" -depth -type d -exec rmdir {} + 2>/dev/null; do
      ((SECONDS < end)) || { echo "$group is still in use" >&2 && break; }
      sleep 0.1
    done
  done
}

start() {
  groups=()
  trap 'remove_groups; [ -z "${LAB_LAYERS:-}" ] || rm -rf "$folder"' EXIT
  mkdir -p "$folder"/{lib,log}
  hierarchies >"$folder/hierarchies"
  while read -r at _; do create_group "$at"; done <"$folder/hierarchies"
  printf '%s\n' "${groups[@]}" >"$folder/groups"
  unshare --net --mount --pid --uts --ipc --kill-child bash "$0" join_groups "$folder" "$@"
}

join_groups() {
  while read -r group; do echo 0 >"$group/cgroup.procs"; done <"$folder/groups"
  exec unshare --cgroup bash "$0" inside "$folder" "$@"
}

change_root() {
  local root=$folder/root mode inner outer device
  mkdir "$folder"/{root,upper,work}
  mount -t overlay lab -o "lowerdir=$LAB_LAYERS,upperdir=$folder/upper,workdir=$folder/work" "$root"
  while read -r mode inner outer; do
    mkdir -p "$root$inner"
    mount --bind -o "$mode" "$outer" "$root$inner"
  done <<<"rw /lab $folder"$'\n'"$LAB_MOUNTS"
  mount -t tmpfs -o mode=755 dev "$root/dev"
  for device in null zero full random urandom tty fd stdin stdout stderr; do cp -a "/dev/$device" "$root/dev/"; done
  mkdir "$root"/{dev/shm,outside}
  # The kubelet must be able to open it.
  ln -s null "$root/dev/kmsg"
  mount -t proc proc "$root/proc"
  cd "$root"
  pivot_root . outside
  hash -r
  umount --lazy /outside
  unset LAB_LAYERS LAB_MOUNTS
  folder=/lab
}

mount_groups() {
  local at type options
  grep -q '^/sys/fs/cgroup ' "$folder/hierarchies" || mount -t tmpfs cgroups /sys/fs/cgroup
  while read -r at type options; do
    mkdir -p "$at"
    mount -t "$type" -o "${options/name=/none,name=}" cgroup "$at"
  done < <(sed 's/,release_agent=[^,]*//' "$folder/hierarchies")
  is_unified || return 0
  mkdir /sys/fs/cgroup/init
  echo 0 >/sys/fs/cgroup/init/cgroup.procs
  sed 's/[a-z_]\+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
}

# All namespaces share these settings with the real host.
protect_kernel() {
  local name value
  for name in vm kernel fs; do mount --bind -o ro "/proc/sys/$name" "/proc/sys/$name"; done
  # A kubelet that reads other values tries to write these, and ends if it cannot.
  while read -r name value; do
    echo "$value" >"/run/${name##*/}"
    [ ! -e "/proc/sys/$name" ] || mount --bind "/run/${name##*/}" "/proc/sys/$name"
  done <<'END'
kernel/keys/root_maxbytes 25000000
kernel/keys/root_maxkeys 1000000
kernel/panic 10
kernel/panic_on_oops 1
vm/overcommit_memory 1
vm/panic_on_oom 0
END
}

inside() {
  # /proc is still the outer one.
  read -r outer_pid _ </proc/self/stat
  hostname "${folder##*/}"
  if [ -n "${LAB_LAYERS:-}" ]; then
    change_root
  else
    mount -t proc proc /proc
    umount --lazy /sys /var/lib /var/log
  fi
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs run /run
  mount --bind "$folder/lib" /var/lib
  mount --bind "$folder/log" /var/log
  mount_groups
  protect_kernel
  mount --make-rshared /
  ip link set lo up
  echo "$outer_pid" >"$folder/pid"
  exec "$@"
}

enter() {
  while read -r group; do
    ! is_unified || group+=/init
    echo 0 >"$group/cgroup.procs"
  done <"$folder/groups"
  exec nsenter --target "$(<"$folder/pid")" --net --mount --pid --uts --ipc --cgroup \
    /usr/bin/env --ignore-environment HOME=/root PATH=/opt/programs/bin:/usr/sbin:/usr/bin "$@"
}

"$verb" "$@"
