#!/bin/sh
# `runbook-lab container`. Plain sh, so that it works in a fresh clone and on a host without a suitable Node.
set -eu
here=$(CDPATH='' cd "$(dirname "$0")" && pwd -P)
project=$(pwd -P)

print_help() {
  cat <<'END'
Usage: runbook-lab container [options] -- <command...>

Run a command in one privileged container, where machines can start. It sees the
current folder, and labs end with it. With Podman, this needs no root.

Options:
  --engine <name>  docker or podman (default: the first of podman and docker
                   that answers)
  --base <image>   build on this image, a Debian with Node and npm (default:
                   node:26-trixie-slim)
  -h, --help       display help for command

Examples:
  $ runbook-lab container -- runbook run docs
  $ runbook-lab container --engine docker -- env NAME=value npm test
  $ runbook-lab container -- bash

Exit codes: that of the command; 2 a mistake in the arguments, 3 no container.
Manual: runbook explain labs
END
}

say() { printf 'runbook-lab: %s\n' "$1" >&2; }
fail() { say "$2" && exit "$1"; }

choose_engine() {
  trouble=
  for each in ${engine:-podman docker}; do
    command -v "$each" >/dev/null || continue
    answer=$("$each" info 2>&1 >/dev/null) && engine=$each && return
    trouble="$trouble
  $each: $(printf '%s\n' "$answer" | head -n 3)"
  done
  [ -n "$trouble" ] || fail 3 "Found no ${engine:-podman or docker} in PATH: install it. Podman needs no root"
  fail 3 "The container engine does not answer: start it. Docker also needs sudo, or the group docker$trouble"
}

provide_image() {
  sum=$(printf %s "$base" | cat - "$here/Containerfile" "$here/enter.sh" "$here/hand-back.sh" | cksum)
  image=localhost/runbook-lab:${sum%% *}
  ! "$engine" image inspect "$image" >/dev/null 2>&1 || return 0
  say "building the image $image; this happens once and takes about a minute"
  log=$("$engine" build --force-rm --tag "$image" ${base:+--build-arg "BASE=$base"} --file "$here/Containerfile" "$here" 2>&1 </dev/null) ||
    fail 3 "Could not build the image. It needs Debian's packages, and its base: name another one with --base
$(printf '%s\n' "$log" | tail -n 12 | sed 's/^/  /')"
}

engine='' base=''
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) print_help && exit ;;
    --engine=?*) engine=${1#*=} ;;
    --base=?*) base=${1#*=} ;;
    --engine | --base)
      case ${2:--} in -*) fail 2 "Expected a value after $1" ;; esac
      if [ "$1" = --engine ]; then engine=$2; else base=$2; fi
      shift
      ;;
    --) shift && break ;;
    -*) fail 2 "Unexpected option $1, expected --engine or --base" ;;
    *) break ;;
  esac
  shift
done
case $engine in '' | docker | podman) ;; *) fail 2 "Unexpected engine $engine, expected docker or podman" ;; esac
[ $# -gt 0 ] || fail 2 'Expected a command, as in: runbook-lab container -- runbook run docs'
case $project in / | /tmp | /etc | /opt | /usr | /var) fail 2 "The container has its own $project: run this in the folder of your project" ;; esac
case $project$here in *:*) fail 2 'A container cannot mount a path with a colon: move the project' ;; esac

choose_engine
say "starting a privileged container with $engine: the command has all of the engine's rights on this host, and can change $project"
provide_image
set -- "$image" "$@"
if [ -t 0 ] && [ -t 1 ]; then set -- --tty "$@"; fi
for name in CI NO_COLOR TERM http_proxy https_proxy no_proxy; do
  ! printenv "$name" >/dev/null || set -- --env "$name" "$@"
done
# Podman's default limit of 2048 tasks is too low for the machines of several runs.
exec "$engine" run --rm --interactive --privileged --cgroupns private --pids-limit -1 --pull never \
  --volume runbook-lab-cache:/var/cache/lab --volume "${here%/*/*}:/opt/lab/package:ro" \
  --volume "$project:$project" --workdir "$project" \
  --env "LAB_OUTER_SYSTEM=$(uname -s)" --env "LAB_OUTER_UMASK=$(umask)" "$@"
