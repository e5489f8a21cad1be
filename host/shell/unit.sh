# shellcheck shell=sh
# Prints what systemd and the kernel know about a service. Writes nothing, and prints no secret. Follows sections.sh.

# load_unit UNIT asks systemd once, and sets UNIT, PROPERTIES, PID, VARIABLES and FILES for the functions below.
# The unit's variables may hold secrets, so they are kept apart from the properties, which are printed.
load_unit() {
  UNIT=$1 PROPERTIES='' PID='' VARIABLES='' FILES=''
  wanted=LoadState,ActiveState,SubState,UnitFileState,Result,NeedDaemonReload,FreezerState,MainPID,NRestarts,User
  wanted=$wanted,ExecStart,FragmentPath,DropInPaths
  wanted=$wanted,LimitNOFILESoft,LimitASSoft,LimitFSIZESoft,MemoryMax,MemoryHigh,TasksMax,CPUQuotaPerSecUSec
  shown=$(systemctl show "$UNIT" -p "$wanted,Environment,EnvironmentFiles" 2>/dev/null </dev/null)
  set -f
  IFS='
'
  for line in $shown; do
    case $line in
      Environment=*) VARIABLES=${line#*=} ;;
      EnvironmentFiles=*) FILES=$FILES${line#*=}$IFS ;;
      *=*) case ,$wanted, in *,"${line%%=*}",*) PROPERTIES=$PROPERTIES$line$IFS ;; esac ;;
    esac
    case $line in MainPID=*) PID=${line#*=} ;; esac
  done
  set +f
  unset IFS
}

report_clock() { report clock 0 "$(date +%s%3N)"; }
print_properties() { printf %s "$PROPERTIES"; }
print_main_process() { ps -o stat=,etimes= -p "$PID"; }
print_log() { journalctl -q -u "$UNIT" -n 150 -o short-unix --no-hostname; }
print_exits() { journalctl -q "UNIT=$UNIT.service" -n 100 -o short-unix --no-hostname; }

# systemd remembers `disabled` until its next reload.
print_enabled() {
  case $PROPERTIES in *UnitFileState=disabled*) systemctl is-enabled "$UNIT" ;; esac
}

# A host whose systemctl shows no properties may still say whether the service runs.
print_active() {
  [ -n "$PROPERTIES" ] || systemctl is-active "$UNIT"
}

# Prints the units that start this one, such as a target or a socket.
print_starters() {
  systemctl show "$UNIT" -p WantedBy,RequiredBy,TriggeredBy --value
}

# print_variables NAMES prints those of the unit's variables whose names match an extended regular expression.
print_variables() {
  [ -n "$VARIABLES$FILES" ] || return 0
  {
    printf '%s\n' "$VARIABLES" | tr ' ' '\n'
    printf %s "$FILES" | while read -r file _; do cat "$file"; echo; done
  } | tr -d '"\r'"'" | grep -E "^($1)=" || true
}

# print_directives [NAMES [OPTION]] prints the file and the name of each line of the unit, its drop-ins and its environment
# files, in the order in which they override each other. The line itself may hold a secret, so it follows only if it is a
# harmless directive, or sets nothing but the variables NAMES. A line with the option --OPTION= is named after that.
print_directives() {
  names=$1 option=$2
  set --
  for word in $PROPERTIES; do
    case $word in *=*) property=${word%%=*} ;; esac
    case $property in FragmentPath | DropInPaths) [ ! -r "${word#*=}" ] || set -- "$@" "${word#*=}" ;; esac
  done
  for word in $FILES; do [ ! -r "$word" ] || set -- "$@" "$word"; done
  awk -v names="$names" -v option="$option" '
    BEGIN {
      harmless = "^(Limit[A-Z]+|Memory[A-Za-z]+|TasksMax|CPUQuota|Type|WatchdogSec|RuntimeMaxSec|WorkingDirectory|Standard(Output|Error)|ExecStart)$"
      known = "^ *(Environment=)?(\"?((" names ")=|--)[^ ]* *)+$"
      spellings = option; gsub(/-/, ".", spellings)
    }
    { sub(/\r$/, "") }
    /^ *[A-Za-z_]+ *=/ {
      name = $0; sub(/ *=.*/, "", name); sub(/^ */, "", name)
      if (option != "" && $0 ~ ("--" spellings "=")) name = option
      shown = name ~ harmless || (names != "" && $0 ~ known)
      print FILENAME, name, (shown ? $0 : "")
    }' "$@"
}

# print_usage CONTROL_GROUP prints the counters that show whether the service is at one of its limits.
print_usage() {
  group=/sys/fs/cgroup$1
  set -- /proc/"$PID"/fd/*
  echo "files $#"
  cat "$group/cpu.stat" "$group/memory.events" 2>/dev/null
  true
}

# print_changed UNIT FILE... prints the files that have changed since the last start.
# systemd before 248 gives whole seconds only. A start may fail before it has a process, and `find` would take the empty
# time for midnight.
print_changed() {
  since=$({ print_start_times "$1" --timestamp=us || print_start_times "$1"; } | sort -k 2 | tail -n 1)
  shift
  [ -z "$since" ] || find -L "$@" -maxdepth 0 -newerct "$since" 2>/dev/null
  true
}

print_start_times() {
  TZ=UTC systemctl show "$@" -p ExecMainStartTimestamp,InactiveExitTimestamp --value 2>/dev/null
}
