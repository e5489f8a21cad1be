# shellcheck shell=sh disable=SC2154
# What `doctor` asks a host about Engram itself. Writes nothing, and prints no secret. Follows the scripts of host/shell/.
# ENGRAM... stands for the words that run the program as the service does.

# Sets CONFIG to the file that the unit names. Follows load_unit.
locate_configuration() {
  CONFIG=/etc/engram/engram.toml
  case $PROPERTIES in
    *ExecStart=*' --config'[' '=]*)
      CONFIG=${PROPERTIES##*' --config'[' '=]}
      CONFIG=${CONFIG%%[[:space:]]*}
      ;;
  esac
}

print_configuration_path() { echo "$CONFIG"; }
print_configuration() { base64 "$CONFIG"; }

# locate_program LINK sets PROGRAM to the file that the link leads to when the login begins.
locate_program() { PROGRAM=$(readlink -f "$1"); }

# print_version LINK ENGRAM... adds the line "switched" if an upgrade has moved the link since the login began.
# A check that has passed just before may have named the version, which saves a start of the program.
print_version() {
  link=$1
  shift
  case $output in
    '{'*'"version": "'*)
      rest=${output#*'"version": "'}
      echo "engram ${rest%%'"'*}"
      ;;
    *) "$@" --version ;;
  esac
  code=$?
  [ "$(readlink -f "$link")" = "$PROGRAM" ] || echo switched
  return $code
}

# The runtime is left out: it is large, and does not run if it is damaged.
print_release() {
  uname -m
  folder=$(dirname "$PROGRAM")
  [ -f "$folder/SHA256SUMS" ] || return 0
  sha256sum <"$folder/SHA256SUMS"
  cd "$folder/.." || return
  grep -v '/lib/node$' "$folder/SHA256SUMS" | sha256sum --check --quiet 2>/dev/null
  true
}

# check_configuration ENGRAM... Releases up to 0.3.0 do not know the option, and never look at the host.
check_configuration() {
  text=$("$@" config check --no-host --json 2>&1)
  code=$?
  if [ $code = 2 ]; then
    text=$("$@" config check 2>&1)
    code=$?
  fi
  echo "$text"
  return $code
}

# sum_secret FILE SALT
sum_secret() {
  test -r "$1" && { echo "$2"; tr -d '[:space:]' <"$1"; } | sha256sum
}

# sum_keys FILE SALT also prints the names of the keys. Their order does not change the checksum.
sum_keys() {
  test -r "$1" || return
  # shellcheck disable=SC2020
  { echo "$2"; tr -d '[:space:]' <"$1" | tr ',{}[]' '\n\n\n\n\n' | sort; } | sha256sum || return
  grep -o '"name": *"[^"]*"' "$1" || true
}

# print_identity DATA_DIRECTORY
print_identity() {
  [ ! -e "$1/node.json" ] || cat "$1/node.json"
}

# print_log_files DATA_DIRECTORY prints when each segment and checkpoint was created and last written.
print_log_files() {
  cd "$1" 2>/dev/null || return 0
  stat -c '%W %Y %n' wal wal/wal-*.log checkpoints/checkpoint-*.jsonl 2>/dev/null
  true
}

# ping_peers 'ADDRESS:PORT...' ENGRAM... begins every line with the number of its peer.
# Releases up to 0.3.0 take one address at a time, and a name that does not resolve ends the ping of all.
ping_peers() {
  sockets=$1
  shift
  set -f
  # shellcheck disable=SC2086
  text=$("$@" ping $sockets --timeout 2s 2>/dev/null)
  if [ -n "$text" ]; then
    echo "$text" | awk '{ print NR - 1, $0 }'
    return
  fi
  number=0
  for socket in $sockets; do
    echo "$number $("$@" ping "$socket" --timeout 2s 2>/dev/null)" &
    number=$((number + 1))
  done
  wait
}
