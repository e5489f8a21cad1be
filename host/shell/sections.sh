# shellcheck shell=sh
# Runs many commands in one login, and begins every line of their output with the name of its section. Writes nothing.

# report NAME CODE TEXT prints a section. A line is cut to what a pipe takes in one piece.
report() {
  set -f
  IFS='
'
  for line in $3 "@exit $2"; do printf '%s %.3000s\n' "$1" "$line"; done
  set +f
  unset IFS
}

# section NAME COMMAND runs a command, which finds the output of the one before in $output.
section() {
  output=$(exec 2>&1 </dev/null; eval "$2")
  report "$1" $? "$output"
}

# run_limited SECONDS SCRIPT. One `timeout` ends all commands, because it signals its whole process group.
run_limited() {
  export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
  cd / || return
  printf %s "$2" | timeout -k 1 "$1" sh -s
}

output=
