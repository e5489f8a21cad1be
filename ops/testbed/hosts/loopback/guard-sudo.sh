#!/bin/sh
# Runs the command of the stand-in for sudo where nothing protects the real host, as on loopback. Refuses it unless it
# is known to change only files of the node and of the share, or for the operator, of the cluster. It guards against
# the mistakes of a page. It is no sandbox: without sudo, a login can do whatever the caller can.
#   guard-sudo.sh STATE-FOLDER [NAME=VALUE…] COMMAND…
set -f
guard=$0 cluster=$1
shift

refuse() {
  printf 'sudo: refused: %s\n' "$1" >&2
  echo 'hint: on loopback, sudo would act on your own machine. Use `--hosts namespaces` or `--hosts machines`' >&2
  exit 1
}
[ -f "$cluster/cluster.json" ] || refuse 'this is not a host of a test cluster'
own=$(readlink -f "${ENGRAM_OPS_HOST:-$cluster}") share=$(readlink -f "$cluster")/share

# is_inside PATH: follows links. What does not exist yet counts as its nearest folder.
is_inside() {
  case /$1/ in */../*) return 1 ;; //dev/null/) return 0 ;; esac
  case $1 in /*) path=$1 ;; *) path=$PWD/$1 ;; esac
  while [ ! -e "$path" ] && [ ! -L "$path" ]; do path=${path%/*} path=${path:-/}; done
  case $(readlink -f "$path")/ in "$own"/* | "$share"/*) return 0 ;; esac
  return 1
}
check() {
  is_inside "${1#file://}" || refuse "\`$1\` is not a path of this test host"
}
# check_entry PATH: for a command that replaces or removes a link, and does not follow it.
check_entry() {
  case $1 in /dev/null) refuse "\`$1\` is not a path of this test host" ;; esac
  if [ -L "$1" ]; then check "$(dirname -- "$1")/."; else check "$1"; fi
}
# check_paths WORD…: for commands whose words are mostly not paths.
check_paths() {
  for word; do
    case ${word#*=} in file://*) check "${word#*=}" ;; *://*) ;; */* | ..) check "${word#*=}" ;; esac
  done
}

# check_files PROGRAM WORD…: every word that is not an option is a path.
check_files() {
  program=$1 how=check script= target= options=yes
  shift
  case $program in rm | rmdir) how=check_entry ;; sed) script=yes ;; esac
  for word; do
    case $options:$program:$word in
      yes:*:--) options= ;;
      yes:sed:-e | yes:sed:--expression) script=yes ;;
      yes:sed:--expression=*) script= ;;
      yes:tar:--create | yes:tar:--extract | yes:tar:--list | yes:tar:--file | yes:tar:--directory) ;;
      yes:tar:--owner | yes:tar:--group | yes:tar:--no-same-owner | yes:tar:--gzip) ;;
      yes:tar:--file=* | yes:tar:--directory=*) check "${word#*=}" ;;
      yes:tar:-*[!cxtfvzC]* | yes:install:--s* | yes:ch*:-*[LH]*) refuse "the effect of \`$program $word\` is not known" ;;
      yes:*:--*=*) check "${word#*=}" ;;
      yes:*:-*/* | yes:*:-*..*) refuse "\`$word\` may hide a path" ;;
      yes:sed:-e* | yes:sed:-f*) script= ;;
      yes:ln:-s*n* | yes:ln:-s*T*) how=check_entry target=yes ;;
      yes:ln:-s*) target=yes ;;
      yes:mv:-T) how=check_entry ;;
      yes:*:-*) ;;
      *:dd:of=*) check "${word#of=}" ;;
      *:dd:*) ;;
      *)
        case $script:$target:$word in
          yes:*) ;;
          :yes:/* | :yes:*..* | ::*) $how "$word" ;;
        esac
        script= target=
        ;;
    esac
  done
}

# check_script TEXT: what the shell would do by itself. Its programs and `cd` are checked when they run.
check_script() {
  found=$(printf '%s\n' "$1" | tr -d "\"'\\\\" | awk '{
    gsub(/[0-9]?>&[0-9-]( |$)/, " "); gsub(/>[>|&]? */, " >"); gsub(/[;|&(`{]/, " ; "); gsub(/[)<]/, " ")
    first = 1
    for (i = 1; i <= NF; i++) {
      if ($i ~ /^(;|!|if|then|elif|else|do|while|until|time)$/) { first = 1; continue }
      if ($i ~ /^>/) print ($i ~ /^>(\/[A-Za-z0-9_.\/-]+|[A-Za-z0-9_.-]+)$/ ? "path " substr($i, 2) : "unknown " $i)
      else if (first && $i ~ /^[A-Za-z_][A-Za-z0-9_]*=/) continue
      else if (first && ($i ~ /[\/$]/ || $i ~ /^(\.|source|eval|exec|command|builtin|enable|hash|trap|alias|unset|pushd|history)$/)) print "unknown " $i
      else first = 0
    }
  }') || refuse 'the script could not be read'
  while read -r kind word; do
    case $kind in path) check "$word" ;; unknown) refuse "the effect of \`$word\` in a script is not known" ;; esac
  done <<FOUND
$found
FOUND
}

# In a script, no program is found, so bash asks for each one.
prelude='readonly guard="$1" cluster="$2" programs="$PATH" PATH=/nonexistent; shift 2
command_not_found_handle() { exec /usr/bin/env PATH="$programs" /bin/sh "$guard" "$cluster" "$@"; }
cd() { (command_not_found_handle cd "$@") && builtin cd "$@"; }
'

while :; do
  case $1 in
    PATH=* | LD_*=* | DYLD_*=* | *ENV=* | *_OPTIONS=* | ENGRAM_OPS_*=*) refuse "\`${1%%=*}\` decides what runs" ;;
    [A-Za-z_]*=*) check_paths "$1"; export "$1" ;;
    env) [ $# -gt 1 ] || exec env ;;
    nohup) trap '' HUP ;;
    *) break ;;
  esac
  shift
done
# The whole path of the program that `engram` would start anyway is judged like that name.
if program=$(command -v engram) && [ "$1" = "$program" ]; then shift; set -- engram "$@"; fi
case $1 in
  true | false | test | [ | echo | printf | printenv | id | whoami | pwd | sleep | kill | pgrep | systemctl | journalctl) exec env "$@" ;;
  cat | ls | stat | df | du | grep | head | tail | wc | cut | tr | cmp | diff | jq | readlink | dirname | basename | sha256sum) exec env "$@" ;;
  cd) [ $# = 2 ] && [ "$2" != - ] || refuse '`cd` needs one folder'; check "$2"; exit 0 ;;
  nft) case $2 in --version | list) ;; *) refuse '`nft` would change the firewall of your machine' ;; esac ;;
  pkill) case $* in *engram*) ;; *) refuse '`pkill` would end processes of your machine' ;; esac ;;
  timeout)
    case $2 in [0-9]*) limit=$2 ;; *) refuse "the effect of \`timeout $2\` is not known" ;; esac
    shift 2
    exec timeout "$limit" /bin/sh "$guard" "$cluster" "$@"
    ;;
  engram | openssl) check_paths "$@" ;;
  */../*) refuse "\`$1\` may hide a path" ;;
  # Another release of the node is judged like `engram`. Its folder is a link to the installed ones.
  "$own"/opt/releases/*/engram) program=$1; shift; check_paths "$@"; set -- "$program" "$@" ;;
  tar) case $2 in -*) check_files "$@" ;; *) refuse "the effect of \`tar $2\` is not known" ;; esac ;;
  rm | rmdir | mv | cp | ln | mkdir | touch | tee | chmod | chown | install | truncate | dd) check_files "$@" ;;
  sed) check_files "$@"; shift; set -- sed --sandbox "$@" ;;
  sh | bash)
    case $2 in -c | -[Ceu]c | -[Ceu][Ceu]c | -[Ceu][Ceu][Ceu]c) ;; *) refuse "\`$1\` would run commands that cannot be seen; use \`$1 -c\`" ;; esac
    is_inside . || cd "$own" || exit
    check_script "$3"
    flags=$2 text=$3 name=${4:-$1}
    shift $(($# < 4 ? $# : 4))
    exec bash --norc "$flags" "$prelude$text" "$name" "$guard" "$cluster" "$@"
    ;;
  *) refuse "the effect of \`$1\` is not known" ;;
esac
# A file that the command names by itself is then a file of this host.
is_inside . || cd "$own" || exit
exec env "$@"
