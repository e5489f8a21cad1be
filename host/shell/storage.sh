# shellcheck shell=sh disable=SC2004,SC2016,SC2034,SC2086,SC2154
# The volumes of a host, and what fills those that are short of room. Writes nothing.
# Needs SHORT_BYTES and SHORT_INODES, the percentages that must be free. The volume at WANTED_VOLUME is visited however
# much room it has. Follows load_network.

# is_short USED FREE INODES USED_INODES. Reserved blocks are neither used nor free.
is_short() {
  [ $(($2 * 100)) -lt $((($1 + $2) * SHORT_BYTES)) ] || [ $((($3 - $4) * 100)) -lt $(($3 * SHORT_INODES)) ]
}

# The kinds of file system that `df -l` leaves out. Their server may not answer, so they are asked apart from the others.
shares='nfs nfs4 cifs smb3 ceph glusterfs fuse.glusterfs fuse.sshfs lustre afs'

# list_volumes OPTION... df fails if it cannot read one volume, and still prints the others.
list_volumes() { timeout 2 df -B1 --output=size,used,avail,itotal,iused,target "$@" 2>/dev/null; }

# Adds the writable shares to $output, and reports the mount points of those that do not answer.
add_shares() {
  set --
  for mount in $MOUNTS; do
    kind=${mount#* }
    case $output$newline in *" ${mount%% *}$newline"*) continue ;; esac
    case " $shares " in *" ${kind%% *} "*) set -- "$@" "${mount%% *}" ;; esac
  done
  [ $# -gt 0 ] || return 0
  # findmnt writes a blank as \x20.
  answers=$(for top; do list_volumes "$(env printf %b "$top")" | sed 1d | grep . || echo "$top" & done; wait)
  silent=''
  for row in $answers; do
    case $row in /*) silent=$silent$row$newline ;; *) output=$output$newline$row ;; esac
  done
  report silent-shares 0 "$silent"
}

# Reports the volumes, and sets SHORT to the mount points of those that can be written to and are short of room.
load_volumes() {
  output=$(list_volumes -l)
  [ -z "$output" ] || add_shares
  if [ -n "$output" ]; then report volumes 0 "$output"; else report volumes 1 'df has not answered'; fi
  SHORT=''
  for row in $output; do
    top=/${row#* /}
    case $top in /proc/* | /sys/* | /dev | /dev/*) continue ;; esac
    case $row in *' /'*) ;; *) continue ;; esac
    IFS=' '
    set -- $row
    IFS=$newline
    shift
    case $1$2$3$4 in *[!0-9]*) continue ;; esac
    if [ "$top" = "${WANTED_VOLUME:-}" ]; then
      SHORT=$top$newline$SHORT
    else
      ! is_short "$@" || is_read_only "$top" || SHORT=$SHORT$top$newline
    fi
  done
}

is_read_only() {
  options=''
  for mount in $MOUNTS; do
    case $mount in "$1 "*) options=${mount##* } ;; esac
  done
  case $options in ro | ro,*) ;; *) return 1 ;; esac
}

# Sets OPEN to the files that processes have open, each after a process id and a tab, and DESCRIPTORS to their number for
# the service and the processes that have many. DELETED has a link in /proc for each deleted file that is still open.
load_open_files() {
  OPEN='' DELETED='' DESCRIPTORS=''
  expand '/proc/[0-9]*/fd'
  for row in $(timeout 2 find $matches -mindepth 1 -printf '%p\t%l\n' 2>/dev/null | members=$MEMBERS awk -F '\t' '
    BEGIN { for (at = split(ENVIRON["members"], ids, "\n"); at > 0; at--) member[ids[at]] = 1 }
    { split($1, path, "/"); pid = path[3]; count[pid]++ }
    $2 !~ /^\// || $2 ~ /^\/(dev|proc|sys|usr\/(lib|share|bin)|memfd:|run\/systemd|(var|run)\/log\/journal)/ || seen[pid, $2]++ { next }
    $2 ~ / [(]deleted[)]$/ && !held[$2]++ && ++deleted <= 200 { print "deleted:" $1 }
    ++open[pid in member] <= 300 { print "open:" pid "\t" $2 }
    END { for (pid in count) if (count[pid] >= 50 || pid in member) print "count:" pid "\t" count[pid] }'); do
    case $row in
      open:*) OPEN=$OPEN${row#*:}$newline ;;
      deleted:*) DELETED=$DELETED${row#*:}$newline ;;
      *) DESCRIPTORS=$DESCRIPTORS${row#*:}$newline ;;
    esac
  done
}

# print_folders TOP prints the largest files below TOP, and the folders with the most bytes or files, each with all that
# is below it. If the time does not suffice to visit all, it says so.
print_folders() {
  all=$({ timeout 2 find "$1" -xdev -mindepth 1 -printf '%b\t%T@\t%u\t%y\t%p\n' || echo "$?"; } |
    top=$1 awk -F '\t' -v now="${NOW%.*}" '
    $0 == 124 { print "partial\t" ENVIRON["top"] }
    NF < 5 { next }
    $4 == "f" && $1 >= 1024 { printf "large\t%.0f\t%s\n", $1 * 512, $5 }
    { for (folder = $5; sub(/\/[^\/]*$/, "", folder) && length(folder) >= length(ENVIRON["top"]);) {
        files[folder]++
        if ($4 != "f") continue
        bytes[folder] += $1 * 512
        if ($2 > now - 300) recent[folder] += $1 * 512
        if ($2 > newest[folder] + 0) newest[folder] = $2
        if ($1 >= most[folder] + 0) { most[folder] = $1; largest[folder] = $3 "\t" $5 }
    } }
    END { for (folder in files) printf "folder\t%.0f\t%d\t%.0f\t%.0f\t%s\t%.0f\t%s\n", bytes[folder], files[folder], recent[folder], newest[folder], folder, most[folder] * 512, largest[folder] }')
  {
    print_lines "$all" | sort -k 2,2rn | awk '++count[$1] <= 20'
    print_lines "$all" | grep ^folder | sort -k 3,3rn | head -n 8
  } | sort -u
} 2>/dev/null

# Prints the size, the process and the path of each deleted file that is still open.
print_held() {
  for link in $DELETED; do
    process=${link%/fd/*}
    read_file "$process/comm"
    size=$(stat -Lc '%b * %B' "$link") && tag held "$(($size))$tab${process#/proc/}$tab${text%"$newline"}$tab$(readlink "$link")"
  done
} 2>/dev/null

# The volumes are visited side by side. A host seldom has more than a few that are short.
report_fillers() {
  visits=0
  for top in $SHORT; do
    if [ $((visits += 1)) -le 6 ]; then
      report "fillers:$visits" 0 "$(print_folders "$top")" &
    else
      report "fillers:$visits" 0 "partial$tab$top"
    fi
  done
  [ -z "$SHORT" ] || report fillers:held 0 "$(print_held)"
  wait
  report fillers 0 ''
}
