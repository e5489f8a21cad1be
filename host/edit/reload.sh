# shellcheck shell=sh
# Tells which edits of units wait for `systemctl daemon-reload`, which puts all of them into effect, whoever made them.

# systemd touches one of these at each reload.
find_last_reload() {
  for stamp in /run/systemd/systemd-units-load /run/systemd/generator /run/systemd/generator.late; do
    [ ! -e "$stamp" ] || { echo "$stamp"; return; }
  done
  return 1
}

# Prints the units of all types that systemd calls outdated. Beside a drop-in for all services, it says that of masked ones for ever.
list_outdated_units() {
  systemctl show '*' --all -p Id,LoadState,NeedDaemonReload 2>/dev/null |
    awk -v RS= '/NeedDaemonReload=yes/ && !/LoadState=masked/ { for (at = 1; at <= NF; at++) if (sub(/^Id=/, "", $at)) print $at }'
}

# list_edited_units STAMP prints the units whose file or drop-ins are newer. A drop-in for all services gives "service".
list_edited_units() {
  find /etc/systemd/system /run/systemd/system /usr/local/lib/systemd/system /lib/systemd/system/ -mindepth 1 -maxdepth 2 \
    -newer "$1" '(' -type f -o -name '*.d' ')' -printf '%P\n' 2>/dev/null | sed -E 's,/.*,,; s,[.]d$,,' | sort -u
}

# Reads outdated units, and keeps those that one of the names in $1 is for, as a unit, a template or a type.
keep_edited_units() {
  EDITED=$1 awk 'BEGIN { split(ENVIRON["EDITED"], names, "\n"); for (at in names) edited[names[at]] = 1 }
    { template = type = $0; sub(/@.*[.]/, "@.", template); sub(/.*[.]/, "", type) }
    $0 in edited || template in edited || type in edited'
}

# Prints the units and files with pending edits, one a line.
list_pending_edits() {
  outdated=$(list_outdated_units)
  reloaded=$(find_last_reload) || { printf '%s\n' "$outdated" | grep .; return 0; }
  # From systemd 255 on, one `enable --no-reload` marks every unit, even init.scope, which has no file. Then only times tell.
  if printf '%s\n' "$outdated" | grep -qxF init.scope; then
    printf '%s\n' "$outdated" | keep_edited_units "$(list_edited_units "$reloaded")"
  else
    printf '%s\n' "$outdated" | grep .
  fi
  find /etc/fstab /etc/systemd/system.conf /etc/systemd/system.conf.d -newer "$reloaded" -type f 2>/dev/null
  return 0
}
