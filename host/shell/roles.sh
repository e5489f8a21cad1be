# shellcheck shell=sh disable=SC2013,SC2034,SC2046,SC2086,SC2153,SC2154
# Finds out what each path is to the service: its settings, its program, its data, and what its settings name.
# Needs CONFIG and DATA, which are lists, and RECORDS, the files with the facts of the records. Follows unit.sh.
# $secrets is the masker's pattern for the names of files that hold secrets.
settings='[.](conf|cnf|cfg|toml|ya?ml|json|ini|env|properties)$'
# Copies that editors, people and package managers leave behind: db.toml.2024, default~, default.dpkg-old.
copies="${settings%?}[._-][^/]*\$|(~|[.](bak|orig|old|save|swp|(dpkg|ucf)-[a-z]+|rpm(new|save)))\$"

is_settings() {
  case $1 in *.conf | *.cnf | *.cfg | *.toml | *.yaml | *.yml | *.json | *.ini | *.env | *.properties) ;; *) return 1 ;; esac
}

# pick_settings TEXT sets $paths to the paths in a command line that may be settings.
pick_settings() {
  find_paths "$1"
  named=$paths paths=''
  for path in $named; do
    case $path in /etc/*) ;; *) is_settings "$path" || continue ;; esac
    paths=$paths$path$newline
  done
}

# recall_facts KINDS prints the facts of these kinds from all records.
recall_facts() { [ -z "$RECORDS" ] || sed -nE "s/^($1)$tab//p" $RECORDS; }

# keep_plain_texts PATH... prints those that are text files, except for keys and certificates.
keep_plain_texts() {
  [ $# = 0 ] || grep -D skip -d skip -Il '' "$@" | awk -v secrets="$secrets" 'tolower($0) !~ secrets {
    is_key = 0
    while (!is_key && (getline line <$0) > 0) is_key = line ~ /-----BEGIN /
    close($0)
    if (!is_key) print
  }'
}

# Sets $arguments to the settings that the process names on its command line, which a wrapper hides from the unit. A
# service that is down has those of its records.
find_arguments() {
  arguments=''
  if [ "$PID" != 0 ]; then
    pick_settings "$(exec tr '\0' ' ' <"/proc/$PID/cmdline")"
    [ -z "$paths" ] || arguments=$(keep_plain_texts $paths)
  fi
  case $PROPERTIES in *SubState=running*) ;; *) arguments=$arguments$newline$(recall_facts argument) ;; esac
}

# find_own_folders ETC sets $folders: ETC/nginx for nginx, and ETC/postgresql/15/main for postgresql@15-main, whose
# neighbours are other instances. If no folder has the unit's name, they are those of its package.
find_own_folders() {
  folder=$1/${UNIT%%@*} folders=''
  # Whoever names a part of the folder has said what counts in it.
  case $CONFIG in *"$folder/"*) return ;; esac
  [ -d "$folder" ] || { find_package_folders; return; }
  folders=$folder
  case $UNIT in *@*) instance=${UNIT#*@} ;; *) return ;; esac
  expand "$folder/$instance" "$folder/$(print_lines "$instance" | tr - /)" "$folder/$instance.*"
  [ -z "$matches" ] || folders=${matches%%"$newline"*}
}

# A package also puts files into the folders of other programs, such as /etc/logrotate.d and /etc/apache2/conf-available.
find_package_folders() {
  for path in $PACKAGE_FILES; do
    is_settings "$path" || continue
    case $path in /etc/*/*/*-available/* | /etc/*/*-available/* | /etc/security/* | /etc/systemd/* | /etc/dbus-1/*) continue ;; esac
    folder=${path%/*}
    case ${folder#/etc/} in /*) continue ;; */*) ;; *.d | default) continue ;; esac
    case $newline$folders in *"$newline$folder$newline"*) ;; *) folders=$folders$folder$newline ;; esac
  done
}

# Sets PACKAGE_FILES to what the package that has brought the unit has put below /etc.
load_package() {
  PACKAGE_FILES=''
  read_property FragmentPath
  case $value in /lib/* | /usr/lib/*) ;; *) return ;; esac
  expand '/var/lib/dpkg/info/*.list'
  [ -n "$matches" ] || { PACKAGE_FILES=$(rpm -qcf "$value"); return; }
  for list in $(grep -lxF -e "${value#/usr}" -e "/usr${value#/usr}" $matches); do
    read_file "${list%.list}.conffiles"
    PACKAGE_FILES=$PACKAGE_FILES$text
  done
}

# The settings below a folder, whatever they are called, and the small files that a record has there and that are gone.
list_folder_settings() {
  below=$(find "$1/" -maxdepth 6 '(' -name .git -o -name "*[$tab$newline]*" ')' -prune -o ! -type d -print | sort | head -n 2000)
  for entry in $below; do
    if is_settings "$entry" || { [ -f "$entry" ] && [ ! -s "$entry" ]; }; then print_lines "$entry"; fi
  done
  keep_plain_texts $below
  [ -n "$RECORDS" ] || return 0
  # shellcheck disable=SC2016
  for entry in $(awk -F '\t' -v folder="$1/" '$1 == "file" && index($2, folder) == 1 && $9 != "" && !seen[$2]++ { print $2 }' $RECORDS); do
    [ -e "$entry" ] || print_lines "$entry"
  done
}

keep_files() { for file; do [ ! -f "$file" ] || print_lines "$file"; done; }

# scan_settings FILE... prints the paths that their lines name, and after `include:` the patterns of what they include:
# `include sites/*;`, `include_dir = 'conf.d'` or `!includedir /etc/mysql/conf.d/`.
scan_settings() {
  # shellcheck disable=SC2016
  awk "$print_paths"'
    FNR == 1 { is_binary = 0 }
    is_binary || /[\001-\010]/ { is_binary = 1; next }
    !/^[ \t]*([#;]|Documentation|Description|[A-Za-z]*Paths=)/ { print_paths($0) }
    match(tolower($0), /^[ \t]*[!.@]?include(_?dir|_if_exists|_?optional)?[ \t=:]+["\047]?/) {
      pattern = substr($0, RLENGTH + 1); sub(/[ \t\r"\047;#].*/, "", pattern)
      folder = pattern ~ /^\// ? "" : FILENAME; sub(/[^\/]*$/, "", folder)
      if (pattern != "" && !seen[folder pattern]++) print "include:" folder pattern
    }' /dev/null $(keep_files "$@")
}

# list_included ROW... takes what scan_settings prints.
list_included() {
  for row; do
    case $row in include:*) expand "${row#*:}" ;; *) continue ;; esac
    for path in $matches; do
      [ -d "$path" ] || { print_lines "$path"; continue; }
      expand "${path%/}/*"
      for inner in $matches; do ! is_settings "$inner" || print_lines "$inner"; done
    done
  done | with_lines realpath -ms -- | grep -vE '^/(dev|proc|sys)/' | head -n 500
}

# Sets $config to the service's own settings, and $uses to what scan_settings prints for them. Needs $arguments and $data.
find_settings() {
  read_property FragmentPath DropInPaths EnvironmentFiles
  find_paths "$value"
  new=$paths
  read_property ExecStart
  pick_settings "$value"
  new=$new$paths$arguments$newline
  find_own_folders /etc
  for path in $CONFIG $folders; do
    if [ -d "$path" ]; then new=$new$(list_folder_settings "$path" | grep -viE "$copies|$secrets")$newline; else new=$new$path$newline; fi
  done
  included=''
  # An included file may include others, three levels deep.
  for _ in 1 2 3 4; do
    config=$new$included$newline
    uses=$(scan_settings $config)
    case $uses in *include:*) found=$(keep_plain_texts $(list_included $uses)) ;; *) break ;; esac
    [ "$found" != "$included" ] || break
    included=$found
  done
  # A server may write settings into its data folder, as PostgreSQL does for ALTER SYSTEM.
  written=''
  for folder in $data $uses; do
    [ -d "$folder" ] || continue
    expand "$folder/*.auto.conf"
    written=$written$matches
  done
  [ -z "$written" ] || config=$config$written uses=$uses$newline$(scan_settings $written)
}

# tag_with_targets KIND PATH... also prints where their links lead.
tag_with_targets() {
  role=$1
  shift
  [ $# -gt 0 ] || return 0
  for path in "$@" $(readlink -m -- "$@"); do
    case $path in /dev/* | /proc/* | /sys/* | *include:*) ;; *) tag "$role" "$path" ;; esac
  done
}

# Prints the scripts that the site's units and cron jobs run.
print_job_roles() {
  expand '/etc/systemd/system/*.service' '/etc/cron.d/*'
  [ -n "$matches" ] || return 0
  find_paths "$(grep -D skip -d skip -hE '^(Exec|[0-9*@]).*[.]sh' $matches)"
  for path in $paths; do
    case $path in */runbook-changes/*) ;; *.sh) tag job "$path" ;; esac
  done
}

# print_roles PATH... takes the paths that the service has used earlier.
print_roles() {
  tag earlier "$@"
  data=$DATA
  if [ -z "$data" ]; then
    read_property StateDirectory
    IFS=' '
    for name in $value; do data=$data/var/lib/$name$newline; done
    IFS=$newline
  fi
  find_arguments
  find_settings
  for path in $uses; do
    case $path in /etc/*) ! is_settings "$path" || config=$config$path$newline ;; esac
  done
  tag argument $arguments
  tag_with_targets config $config
  tag_with_targets uses $uses
  tag_with_targets data $data
  read_property ExecStart
  find_paths "$value"
  tag_with_targets program ${paths%%"$newline"*}
  print_job_roles
}

# load_roles PATH... sets $roles to what print_roles prints.
load_roles() {
  load_package
  roles=$(print_roles "$@" | sort -u)
} 2>/dev/null
