# shellcheck shell=sh disable=SC2154
# Takes a change back step by step, and keeps the undo of each step in $kept. Follows record.sh.

refuse() { print_lines "$1" >&2; exit 45; }
sum_file() { if [ -e "$1" ] || [ -L "$1" ]; then sha256sum <"$1" | cut -c 1-64; else echo none; fi; }

# A reload puts everybody's edits of units into effect, so it is left to the operator if there are any.
may_reload() {
  ! systemctl show '*.service' '*.timer' '*.socket' --all -p Id,NeedDaemonReload | grep -B1 '=yes$' | grep ^Id= | grep -qvxF "Id=$UNIT.service"
}

# replace_file PATH CONTENT [OWNER MODE]: atomically. An existing file keeps its owner, mode and labels.
replace_file() {
  draft=${1%/*}/.runbook-changes-$$
  reload=true
  case $1 in */systemd/*) ! may_reload || reload='systemctl daemon-reload' ;; esac
  if [ ! -e "$2" ]; then rm "$1" && { $reload || true; }; return; fi
  if [ -e "$1" ]; then cp -a --remove-destination "$1" "$draft"; else install -D -o "${3%:*}" -g "${3#*:}" -m "$4" /dev/null "$draft"; fi &&
    dd if="$2" of="$draft" oflag=nofollow conv=fsync status=none && mv -fT "$draft" "$1" && { $reload || true; } && return
  rm -f "$draft"
  return 1
}

# write_file PATH CHECKSUM OWNER MODE BASE64
write_file() {
  [ "$(sum_file "$1")" = "$2" ] || refuse "$1 was changed by somebody else just now"
  [ "$2" = none ] || cat "$1" >"$step.before" || return
  print_lines "$5" | base64 -d >"$step.after" && replace_file "$1" "$step.after" "$3" "$4"
}

# Later edits of other lines stay.
restore_file() {
  case $(sum_file "$1") in
    "$(sum_file "$step.before")") ;;
    "$(sum_file "$step.after")") replace_file "$1" "$step.before" ;;
    *)
      diff3 -m "$1" "$step.after" "$step.before" >"$step.merged" 2>/dev/null ||
        refuse "the same lines of $1 have changed again; compare it with the files in $kept"
      replace_file "$1" "$step.merged"
      ;;
  esac
}

# set_access PATH FROM TO, each as USER:GROUP:MODE. The service may have removed a data file meanwhile.
set_access() {
  [ -e "$1" ] || return 0
  case $(stat -c '%U:%G:%a %u:%g:%a %U:%g:%a %u:%G:%a' "$1" | sed 's/.*/ & /') in
    *" $3 "*) ;;
    *" $2 "*)
      [ ! -L "$1" ] && chown -h "${3%:*}" "$1" || return
      chmod "00${3##*:}" "$1" || { chown -h "${2%:*}" "$1"; return 1; }
      ;;
    *) refuse "the owner or mode of $1 has changed again" ;;
  esac
}

# set_link PATH FROM TO. An empty target stands for no link.
set_link() {
  [ -L "$1" ] || [ ! -e "$1" ] || refuse "$1 is no longer a link"
  case $(readlink "$1") in
    "$3") ;;
    "$2") if [ -z "$3" ]; then rm "$1"; else (umask 022; mkdir -p "${1%/*}") && ln -sfT -- "$3" "$1"; fi ;;
    *) refuse "the link $1 has changed again" ;;
  esac
}

note_history() {
  { tail -n 99 "$STORE/history" 2>/dev/null; print_lines "$(date +%s.%3N)$tab$1$tab${SUDO_USER:-root}$tab$(cat "$kept/about")"; } >"$STORE/history.new" &&
    mv "$STORE/history.new" "$STORE/history"
}

undo_steps() {
  for undo in $(find "$kept" -name '*.undo' | sort -r); do
    step=${undo%.undo}
    (eval "$(cat "$undo")") && rm "$undo" || return
  done
}

# revert_change ID ABOUT COMMAND UNDO [COMMAND UNDO]…: all steps or none, also if the connection is lost.
revert_change() {
  trap '' HUP PIPE
  kept=$STORE/reverts/$1 count=10000
  lock_store || exit
  [ -z "$(find "$kept" -name '*.undo' -mmin -1 2>/dev/null)" ] || refuse 'somebody else has just taken it back'
  rm -rf "$kept" && mkdir -p "$kept" && print_lines "$1$tab$2" >"$kept/about" || exit
  shift 2
  while [ $# -gt 0 ]; do
    step=$kept/$((count += 1))
    print_lines "$2" >"$step.undo" && (eval "$1")
    code=$?
    [ "$code" = 0 ] || { rm -f "$step.undo"; undo_steps; exit "$code"; }
    shift 2
  done
  find "$STORE/reverts" -mindepth 1 -maxdepth 1 -printf '%T@ %p\n' | sort -rn | sed '1,20d; s/^[^ ]* //' | with_lines rm -r
  note_history reverted
}

# Prints what the change was, or nothing if it has not been taken back.
undo_change() {
  trap '' HUP PIPE
  kept=$STORE/reverts/$1
  [ -n "$(find "$kept" -name '*.undo' 2>/dev/null)" ] || return 0
  lock_store && undo_steps && note_history undone && cat "$kept/about"
}
