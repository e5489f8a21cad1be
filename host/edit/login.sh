# shellcheck shell=sh
# Reads and replaces a file from the login of an ordinary user who has sudo. Follows replace.sh.
no_file=44 no_folder=45 draft=

as_root() { sudo -n "$@"; }

# Prints the content in Base64.
read_file() {
  if as_root test -f "$1"; then
    as_root cat "$1" >/dev/null && as_root cat "$1" | base64
    return
  fi
  as_root true || return
  as_root test ! -e "$1" || { echo 'not a regular file' >&2; return 1; }
  as_root test -d "$(dirname "$1")" || return "$no_folder"
  return "$no_file"
}

# Like replace_file, but for the file to which PATH leads, so that a link stays a link.
replace_target() {
  target=$(as_root readlink -m "$1") || return
  shift
  trap '[ -z "$draft" ] || as_root rm -f "$draft"; exit 1' HUP INT TERM PIPE
  replace_file "$target" "$@"
}
