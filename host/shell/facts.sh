# shellcheck shell=sh disable=SC2153
# Prints the state of a host, one fact a line: its kind, a tab, and the rest. Writes nothing, so it works on a full disk.
# Needs UNIT (without .service), HEALTHY (a command), and CONFIG, DATA and IGNORE (one path a line).
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
umask 077
tab=$(printf '\t')
newline='
'
watched='^/(etc|usr/local|run/systemd|var/spool/cron)/'
settings='[.](conf|cnf|cfg|toml|ya?ml|json|ini|env|properties)$'
# Copies that editors, people and package managers leave behind: db.toml.2024, default~, default.dpkg-old.
copies="${settings%?}[._-][^/]*\$|(~|[.](bak|orig|old|save|swp|(dpkg|ucf)-[a-z]+|rpm(new|save)))\$"
# Names of files that hold secrets, in lower case: cluster-secret, api_keys.json, node.pem.
secrets='(secret|shadow|passw[o]|credential|token|[._/-]keys?([._-]|$))[^/]*$|[.](pem|crt|p12|jks|keytab)$'

tag() { sed "/^\$/d; s/^/$1$tab/"; }
print_lines() { printf '%s\n' "$@"; }
with_lines() { xargs -r -d '\n' "$@"; }
read_property() { print_lines "$shown" | sed -nE "s/^($1)=//p"; }
pick_paths() { grep -oE "(^|[[:space:]=\"'])[-+!]?/[[:alnum:]_.@+-][[:alnum:]_.@+/-]*" | sed 's,^[^/]*,,; s,/*$,,'; }
add_targets() { { print_lines "$1"; print_lines "$1" | with_lines readlink -m --; } | grep -vE '^(/(dev|proc|sys)/|$)' | sort -u; }

# Prints a pattern for the lines of `ss -p` that belong to any process of the service, such as pid=(71|72),
match_processes() {
  members=$(systemctl show "$UNIT.service" -p ControlGroup --value)
  {
    systemctl show "$UNIT.service" -p MainPID --value
    [ -z "$members" ] || find "/sys/fs/cgroup$members" -name cgroup.procs -exec cat {} + 2>/dev/null
  } | paste -sd '|' | sed 's/.*/pid=(&),/'
}

# The command gets the service's TCP addresses in LISTEN.
is_healthy() {
  systemctl -q is-active "$UNIT.service" || return
  LISTEN=$(ss -Hlntp | awk -v own="$(match_processes)" '$0 ~ own { sub(/^(0.0.0.0|\*|\[::\]):/, "localhost:", $4); print $4 }') \
    timeout 3 sh -c "$HEALTHY" >/dev/null 2>&1
}

# Prints the facts of one kind from all records.
recall_facts() { cat "$STORE"/records/*/facts | sed -n "s/^$1$tab//p" | sort -u; }

# Reads paths, and keeps the text files, except for keys and certificates.
keep_plain_texts() {
  grep -viE "$secrets" | with_lines grep -D skip -d skip -Il '' | with_lines grep -L -e '-----BEGIN '
}

# The settings that the process names on its command line, which a wrapper hides from the unit. A service that is down has those of its records.
list_arguments() {
  tr '\0' ' ' <"/proc/$(read_property MainPID)/cmdline" | pick_paths | grep -E "^/etc/|$settings" | keep_plain_texts
  [ "$(read_property SubState)" = running ] || recall_facts argument
}

# find_own_folder ETC: ETC/nginx for nginx, and ETC/postgresql/15/main for postgresql@15-main, whose neighbours are other instances.
find_own_folder() {
  folder=$1/${UNIT%%@*}
  # Whoever names a part of the folder has said what counts in it.
  [ -d "$folder" ] && ! print_lines "$CONFIG" | grep -qF "$folder/" || return 0
  case $UNIT in *@*) ;; *) print_lines "$folder"; return ;; esac
  instance=${UNIT#*@}
  for part in "$folder/$instance" "$folder/$(print_lines "$instance" | tr - /)" "$folder/$instance".*; do
    [ ! -e "$part" ] || { print_lines "$part"; return; }
  done
  print_lines "$folder"
}

# The settings below a folder, whatever they are called, and the small files that a record has there and that are gone.
list_folder_settings() {
  below=$(find "$1/" -maxdepth 6 '(' -name .git -o -name "*[$tab$newline]*" ')' -prune -o ! -type d -print | sort | head -n 2000)
  print_lines "$below" | grep -E "$settings"
  {
    print_lines "$below" | grep -vE "^\$|$settings" | keep_plain_texts
    find "$1/" -maxdepth 6 -type f -empty ! -name "*[$tab$newline]*" | head -n 200
    recall_facts file | awk -F '\t' -v folder="$1/" 'index($1, folder) == 1 && $8 != "" { print $1 }' |
      while read -r path; do [ -e "$path" ] || print_lines "$path"; done
  } | grep -viE "$copies|$secrets"
}

# Reads paths of settings, and prints what they include: `include sites/*;`, `include_dir = 'conf.d'`, `!includedir /etc/mysql/conf.d/`.
list_included() {
  with_lines grep -D skip -HIiE '^[[:space:]]*[!.@]?include(_?dir|_if_exists|_?optional)?[[:space:]=:]' |
    sed -nE "s,^([^:]*)/[^/:]*:[[:space:]]*[^[:space:]=:]+[[:space:]=:]+[\"']?([^[:space:]\"';#]+).*,\\1$tab\\2,p" |
    while IFS=$tab read -r folder pattern; do
      case $pattern in /*) ;; *) pattern=$folder/$pattern ;; esac
      for path in $pattern; do
        if [ -d "$path" ]; then print_lines "${path%/}"/* | grep -E "$settings"; else print_lines "$path"; fi
      done
    done | with_lines realpath -ms -- | grep -vE '^/(dev|proc|sys)/' | head -n 500 | keep_plain_texts
}

# Reads paths of settings, and prints the paths that their lines name.
list_named_paths() {
  with_lines grep -D skip -hIvE '^[[:space:]]*([#;]|Documentation|Description|[A-Za-z]*Paths=)' | pick_paths
}

# Prints the service's own settings. $1: those of its command line. $2: its data folders.
list_settings() {
  own=$(
    read_property 'FragmentPath|DropInPaths|EnvironmentFiles' | pick_paths
    read_property ExecStart | pick_paths | grep -E "^/etc/|$settings"
    print_lines "$1"
    print_lines "$CONFIG" "$(find_own_folder /etc)" | while read -r path; do
      if [ -d "$path" ]; then list_folder_settings "$path"; else print_lines "$path"; fi
    done
  )
  for _ in 1 2 3; do
    own=$(print_lines "$own" "$(print_lines "$own" | list_included)" | grep . | sort -u)
  done
  print_lines "$own"
  # A server may write settings into its data folder, as PostgreSQL does for ALTER SYSTEM.
  print_lines "$2" "$(print_lines "$own" | list_named_paths)" | grep . | sort -u | while read -r folder; do
    for path in "$folder"/*.auto.conf; do [ ! -f "$path" ] || print_lines "$path"; done
  done
}

# What each path is to the service. $1: paths that it used earlier.
print_roles() {
  program=$(read_property ExecStart | pick_paths | head -n 1)
  data=${DATA:-$(read_property StateDirectory | tr ' ' '\n' | sed 's,^.,/var/lib/&,')}
  arguments=$(list_arguments | sort -u)
  config=$(list_settings "$arguments" "$data")
  uses=$(print_lines "$config" | list_named_paths)
  print_lines "$arguments" | tag argument
  add_targets "$config$newline$(print_lines "$uses" | grep -E "^/etc/.*$settings")" | tag config
  add_targets "$program" | tag program
  add_targets "$uses" | tag uses
  add_targets "$data" | tag data
  grep -hE '^(Exec|[0-9*@])' /etc/systemd/system/*.service /etc/cron.d/* | pick_paths | grep '[.]sh$' | grep -v /runbook-changes/ | tag job
  print_lines "$1" | tag earlier
}

# describe_files DEPTH, with the folders on standard input.
describe_files() {
  # shellcheck disable=SC2016
  with_lines sh -c 'depth=$1 odd=$2; shift 2
    find "$@" -maxdepth "$depth" "(" -name "$odd" -o -name .git -o -name "runbook-changes*" -o -name "*.scope" ")" -prune -o \
      -printf "stat\t%p\t%y\t%m\t%u\t%g\t%C@\t%s\t%T@\t%l\n"' sh "$1" "*[$tab$newline]*"
}

find_files() {
  print_lines "$roles" | awk -F '\t' '{ for (p = $2; p ~ /^\//; sub(/\/[^\/]*$/, "", p)) if (!seen[p]++) print p }' | describe_files 0
  print_lines "$roles" | sed -n "s/^data$tab//p" | describe_files 3 | head -n 2000
  print_lines "$roles" | sed -nE "s,^program$tab(/opt/.+/).*,\\1,p" | describe_files 3 | head -n 2000
  print_lines /etc /run/systemd/system /run/systemd/system.control /run/systemd/transient /var/spool/cron | describe_files 6
  print_lines /usr/local | describe_files 3
  # With systemd-resolved, /etc/resolv.conf only names the local stub, and this file has the servers.
  print_lines /run/systemd/resolve/resolv.conf | describe_files 0
}

# The last column has the target of a link, the checksum of a small file, the size and time of a large one, or "-" for data.
print_files() {
  found=$({ print_lines "$roles"; print_lines "$IGNORE" | tag ignore; find_files; } | awk -F '\t' -v OFS='\t' -v watched="$watched" '
    $1 != "stat" { role[$1, $2] = 1; if ($1 == "data") data[$2 "/"] = 1; next }
    $2 ~ /\/$/ || role["ignore", $2] || seen[$2]++ { next }
    ++count > 20000 { print "run", "Truncated=yes"; exit }
    { isRead = $2 ~ watched || role["config", $2] || role["program", $2] || role["job", $2]
      content = isRead && $8 <= 131072 ? "?" : isRead || $2 ~ /^\/opt\// ? $8 "@" $9 : "-"
      for (folder in data) if (index($2, folder) == 1 && !role["config", $2]) content = "-"
      print "file", $2, $3, $4, $5, $6, $7, ($3 == "l" ? $10 : $3 == "f" ? content : "-"), ($3 == "f" && content == "?" ? $8 : "") }')
  {
    print_lines "$found" | awk -F '\t' '$9 != "" { print $2 }' | with_lines sha256sum -z | tr '\0' '\n'
    print_lines "$found"
  } | awk -F '\t' -v OFS='\t' 'NF == 1 { sum[substr($0, 67)] = substr($0, 1, 64); next } $9 != "" { $8 = sum[$2] } 1'
  print_lines "$found" | awk -F '\t' -v watched="$watched" '$3 ~ /[fd]/ && $8 == "-" && $2 !~ watched { print $2 }' |
    with_lines lsattr -d | sed -nE 's/^[^ ]*([ia])[^ ]* /\1 /p' | tag attribute
}

print_network() {
  for family in 4 6; do
    ip -o "-$family" route show table all | grep -vE 'table local|^(fe80|multicast)' | sed -E "s/ (linkdown|expires [^ ]+)//g; s/^/route$tab-$family /"
    ip "-$family" rule show | sed "s/^/rule$tab-$family priority /; s/:$tab/ /"
  done
  ip neighbour show nud permanent | tag neighbour
  ip -o link show | awk '{ sub(/[@:].*/, "", $2); print "link\t" $2, "mtu", $5, ($3 ~ /[<,]UP/ ? "up" : "down") ($3 ~ /NOARP/ ? " arp off" : " arp on") }'
  ip -o address show scope global | awk '!/temporary/ { print "address\t" $4, "dev", $2 }'
  tc qdisc show | sed -E 's/ (refcnt|direct_packets_stat|seed) [0-9]+//g' | while read -r _ type handle _ device rest; do
    [ "$handle" != 0: ] || continue
    echo "$device qdisc $type $handle $rest"
    case $rest in root*) { tc class show dev "$device"; tc filter show dev "$device"; } | sed "s/^ */$device /" ;; esac
  done | tag shaping
  {
    nft --stateless list ruleset
    if ! command -v nft >/dev/null || grep -q . /proc/net/ip_tables_names; then iptables-save | sed '/^#/d; s/ \[[0-9:]*\]$//'; fi
    echo 'table xfrm'
    ip -o xfrm policy | grep -v socket | tr -s '\\\t' '  '
  } | head -n 5000 | tag firewall
}

print_process() {
  pid=$(read_property MainPID)
  sed -n 's/^State:./State=/p' "/proc/$pid/status" | tag run
  awk -F '  +' 'BEGIN { split("CPU FSIZE DATA STACK CORE RSS NPROC NOFILE MEMLOCK AS", name, " ") }
    (NR - 1) in name { print "limit\t" name[NR - 1], $2, $3 }' "/proc/$pid/limits"
  group=/sys/fs/cgroup$(read_property ControlGroup)
  grep -H . "$group/memory.max" "$group/memory.high" "$group/cpu.max" "$group/pids.max" | tag cgroup
  ss -Hantup | awk -v own="$(match_processes)" '{ name = $7; sub(/^[^"]*"/, "", name); sub(/".*/, "", name) }
    $2 ~ /LISTEN|UNCONN/ { print ($0 ~ own ? "port" : "listener") "\t" $1, $5, name }
    $2 == "ESTAB" && $0 ~ own { sub(/:[0-9]+$/, "", $6); gsub(/\[(::ffff:)?|\]/, "", $6); print "peer\t" $6 }' | sort -u | head -n 1000
}

# Tools that a host lacks, and files that vanish meanwhile, only leave facts out.
print_facts() {
  shown=$(TZ=UTC systemctl show "$UNIT.service" -p LoadState,ActiveState,SubState,Result,FreezerState,MainPID,InvocationID,User,Slice \
    -p ExecStart,ExecMainStartTimestamp,FragmentPath,DropInPaths,EnvironmentFiles,StateDirectory,ControlGroup,CanReload,Requires,BindsTo)
  printf 'format\t1\n'
  # systemd makes this link at each start, and its time is more exact than the property.
  started=$(stat -c %.3Y "/run/systemd/units/invocation:$UNIT.service" || date -d "$(read_property ExecMainStartTimestamp)" +%s)
  print_lines "$shown" "Now=$(date +%s.%3N)" "Started=$started" | tag run
  uname -n | tag hostname
  uname -r | tag kernel
  user=$(read_property User)
  id -- "${user:-root}" | tag account
  roles=$(print_roles "$1")
  print_lines "$roles"
  print_files
  print_process
  print_network
  findmnt -rn -o TARGET,FSTYPE,OPTIONS | grep -vE '^/(proc|sys|dev|run|var/lib/(docker|kubelet|containers))[/ ]' | tag mount
  systemctl list-units --plain --no-legend --type service,timer | awk '$1 !~ /^(runbook-changes|user|dbus)/ { print "unit\t" $1, $4 }'
  find /proc/sys/net /proc/sys/vm /proc/sys/fs /proc/sys/kernel -xdev '(' -name neigh -o -name 'veth*' -o -name binfmt_misc -o -name ns_last_pid ')' -prune \
    -o -type f -perm -644 -print | with_lines grep -H '' | sed "s,$tab, ,g; s,^/proc/sys/,sysctl$tab,"
  # shellcheck disable=SC2016
  { dpkg-query -W -f '${Package} ${Version} ${db:Status-Status}\n' || rpm -qa --qf '%{NAME} %{EVR}\n'; } | tag package
} 2>/dev/null

# Reads facts, and prints the lines of their text files, up to 16 MB. Keys and other programs' private files are left out.
# A unit, a script or a *.conf that everybody may read holds no secret, even if it is named after one. See compare/secrets.ts.
print_texts() {
  awk -F '\t' -v secrets="$secrets" '
    function is_script(path,  first) { getline first <path; close(path); return path ~ /[.]sh$/ || first ~ /^#!/ }
    function is_ordinary(path, mode) {
      return path ~ /\/systemd\/.*[.](service|socket|timer|path|mount|slice|target)$/ || (path ~ /[.]conf$/ && mode ~ /[4-7]$/) || is_script(path)
    }
    $1 == "config" { own[$2] = 1 }
    $1 != "file" || $9 == "" || (tolower($2) ~ secrets && !is_ordinary($2, $4)) { next }
    ($4 ~ /[4-7]$/ || own[$2] || $2 ~ /\/(cron|sysctl|systemd\/(system|user))/) && (total += $9) < 16000000 { print $2 }' |
    with_lines grep -LE -e 'PRIVATE KEY' -e '^[[:space:]]*(Private|Preshared)Key *=' | with_lines grep -IHZ '' | tr '\0' '\t' | tag text
} 2>/dev/null
