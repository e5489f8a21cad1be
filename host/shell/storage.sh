# shellcheck shell=sh
# Prints the state of a service's files and of the volumes below them. Writes nothing. Needs root.

# as_user USER COMMAND... asks as the service's user, so that groups, ACLs and attributes count.
as_user() {
  account=$1
  shift
  setpriv --reuid "$account" --regid "$(id -g "$account")" --init-groups "$@"
}

print_mounts() { findmnt -rn -o TARGET,OPTIONS; }
print_fstab() { findmnt -rn --fstab -o TARGET,OPTIONS || true; }

# The file may also have the private key, which stays on the host.
print_certificates() { sed -n '/-BEGIN CERTIFICATE-/,/-END CERTIFICATE-/p' "$1"; }

# print_unrunnable USER PROGRAM says why the user cannot run the program, or prints nothing.
print_unrunnable() {
  as_user "$1" true || return
  if [ ! -f "$2" ]; then
    echo 'No such file'
  elif ! as_user "$1" test -x "$2"; then
    stat -Lc 'Permission denied (owner %U, mode %a)' "$2"
  fi
}

# locate_folder FOLDER sets $data to its real path, and $near to the deepest part of that which exists.
locate_folder() {
  data=$(readlink -m -- "$1")
  near=$data
  while [ ! -e "$near" ]; do near=$(dirname "$near"); done
}

print_volume() {
  locate_folder "$1"
  echo "$data"
  stat -c %m "$near"
  stat -f -c '%S %b %a %c %d %f' "$near"
}

can_use_folder() { as_user "$1" test -r "$2" -a -w "$2" -a -x "$2"; }

# print_closed USER FOLDER prints the owner, mode and path of the folder, or of one above it, if that keeps the user out.
print_closed() {
  locate_folder "$2"
  if can_use_folder "$1" "$data"; then return 0; fi
  as_user "$1" true || return
  above=$near closed=''
  while above=$(dirname "$above"); [ "$above" != / ]; do
    as_user "$1" test -x "$above" || closed=$above
  done
  [ -n "$closed" ] || [ -d "$data" ] || return 0
  stat -c '%U %a %n' "${closed:-$data}"
}

# print_denied USER FOLDER [WRITTEN [ENTRY...]] also prints what the user cannot use inside the folder. Files must be
# writable only if they match the pattern WRITTEN. With entries, other people's files beside those do not matter.
print_denied() {
  user=$1 written=$3
  locate_folder "$2"
  if ! can_use_folder "$user" "$data"; then
    print_closed "$user" "$2"
    return
  fi
  cd "$data" 2>/dev/null || return 0
  if [ $# -gt 3 ]; then
    shift 3
    for entry; do shift; set -- "$@" "$data/$entry"; done
  else
    set -- "$data"
  fi
  as_user "$user" find "$@" \
    '(' ! -readable -o -type d ! '(' -writable -executable ')' -o -path "$data/$written" ! -writable ')' \
    -exec stat -c '%U %a %n' {} + -prune 2>/dev/null | head -n 10
}

# is_short FOLDER PERCENT FORMAT succeeds if less than that share is free. FORMAT makes `stat` print "FREE ALL".
is_short() {
  locate_folder "$1"
  figures=$(stat -f -c "$3" "$near") || return
  [ $((${figures% *} * 100)) -lt $((${figures#* } * $2)) ]
}

# Reserved blocks are neither used nor free.
lacks_bytes() { is_short "$1" "$2" '%a (%b-%f+%a)'; }

# The next three take FOLDER PERCENT. They are costly, so they print nothing while that share of the volume is free.
print_largest() {
  lacks_bytes "$@" || return 0
  timeout 3 du -xak --threshold=512K "$(stat -c %m "$near")" 2>/dev/null | sort -rn | head -n 200
}

print_most_files() {
  is_short "$1" "$2" '%d %c' || return 0
  timeout 3 du -xS --inodes "$(stat -c %m "$near")" 2>/dev/null | sort -rn | head -n 3
}

# Prints the deleted files that a process keeps open.
print_held() {
  lacks_bytes "$@" || return 0
  device=$(stat -c %d "$near")
  find /proc/[0-9]*/fd -lname '/* (deleted)' 2>/dev/null | head -n 200 | while read -r link; do
    [ "$(stat -Lc %d "$link" 2>/dev/null)" = "$device" ] || continue
    process=${link%/fd/*}
    bytes=$(($(stat -Lc '%b * %B' "$link")))
    printf '%s\t%s\t%s\n' "$bytes" "$(readlink "$link")" "$(cat "$process/comm"), process ${process#/proc/}"
  done | sort -rn | head -n 3
}
