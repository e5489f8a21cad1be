#!/bin/sh
# Lets root enter private folders of other users without its capabilities, in this mount namespace only.
#   open-folders.sh FOLDER… -- COMMAND…
set -eu
is_open() { [ "$(stat -c %u "$1")" = 0 ]; }

# Shows the same entries in a folder of root's.
cover() {
  cd "$1"
  mount -t tmpfs -o mode=700 tmpfs "$1"
  for entry in ./* ./.[!.]*; do
    if [ -L "$entry" ]; then
      cp -P "$entry" "$1"
    elif [ -d "$entry" ] || [ -f "$entry" ]; then
      if [ -d "$entry" ]; then mkdir "$1/$entry"; else : >"$1/$entry"; fi
      mount --no-canonicalize --rbind "/proc/self/cwd/$entry" "$1/$entry"
    fi
  done
  # What was written here would be lost.
  mount -o remount,bind,ro "$1"
}

here=$PWD
while [ "$1" != -- ]; do
  if ! is_open "$1"; then
    user=$(stat -c %u "$1")
    # Root takes the owner's place. This needs util-linux 2.39, and a file system that can map owners.
    mount --rbind -o "X-mount.idmap=u:$user:0:1 u:0:$user:1 g:0:0:4294967295" "$1" "$1" 2>/dev/null || true
    is_open "$1" || cover "$1"
  fi
  shift
done
cd "$here"
shift
exec "$@"
