#!/bin/bash
# Runs a command as root. Then the owner of the current folder gets what root has created in the given paths since.
# It follows no link, and enters neither another file system, nor another user's folder, nor one that root had before.
#   hand-back.sh PATH… -- COMMAND…
set -u
paths=()
while [ "$1" != -- ]; do paths+=("$1") && shift; done
shift
owner=$(stat -c %u:%g .)
# By the clock that dates files, which lags behind that of `date`.
stamp=$(mktemp) && began=$(stat -c %.9Y "$stamp") && rm "$stamp" || exit 3

# Reads the time of birth and the path of each file, a folder before its contents.
select_new() {
  local entry born path old=/
  while IFS= read -rd '' entry; do
    born=${entry%% *} path=${entry#* }
    [[ $path != "$old"/* ]] || continue
    if ((10#${born//[.,]/} >= ${began//[.,]/})); then printf '%s\0' "$path"; else old=$path; fi
    [[ $born != 0[.,]* ]] || printf '%q stays with root: its file system does not say whether it is new\n' "$path" >&2
  done
}

env --default-signal=INT,QUIT -- "$@" <&0 &
child=$!
trap 'kill -TERM "$child" 2>/dev/null' TERM
# A terminal sends these to the command too, and a second one would make it skip its teardown.
trap '(: </dev/tty) 2>/dev/null || kill -INT "$child" 2>/dev/null' INT HUP QUIT
while kill -0 "$child" 2>/dev/null; do wait "$child"; done
wait "$child"
code=$?

trap '' INT HUP QUIT TERM
for path in "${paths[@]}"; do
  # As root, npm 9 unpacks some files with the user id of their author.
  [ ! -e "$path" ] || find -P "$path" -xdev -uid "${owner%:*}" -o \( -uid 0 -o -path '*node_modules/*' \) -print0 -o -prune
done | xargs -0r stat --printf '%.9W %n\0' -- | select_new | xargs -0r chown --no-dereference "$owner" --
exit "$code"
