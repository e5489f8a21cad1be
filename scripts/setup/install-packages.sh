#!/bin/sh
# Installs the npm packages of the lockfile, unless they are there.
set -eu
cd "$(dirname "$0")/../.."
stamp=node_modules/.set-up
wanted=$(cksum <package-lock.json)
if [ ! -f "$stamp" ] || [ "$(cat "$stamp")" != "$wanted" ]; then
  echo "setup: installing npm packages (npm ci)" >&2
  # All of them are for development, which `NODE_ENV=production` would leave out. No package may run scripts here, and what
  # the project's own builds is for installations elsewhere.
  npm ci --include=dev --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null
  printf '%s\n' "$wanted" >"$stamp"
fi
