#!/bin/sh
# `runbook-lab` in the shell of a scenario. Machines have no Node, so the supervisor reads the arguments.
answer=$(printf '%s\0' "$@" | curl -fsS --unix-socket "${0%/*}/control.sock" --data-binary @- http://lab/) || exit 3
printf %s "$answer" | jq -j .stdout
printf %s "$answer" | jq -j .stderr >&2
exit "$(printf %s "$answer" | jq .code)"
