# shellcheck shell=sh
# Replaces a file atomically. The caller defines as_root, which runs one program: sudo may not be allowed to run a shell.

# The exit code if a file is not as its caller has last seen it.
has_changed=46

# Prints `none` if there is no such file.
sum_file() {
  if as_root test -e "$1" || as_root test -L "$1"; then as_root cat "$1" | sha256sum | cut -c 1-64; else echo none; fi
}

# create_draft PATH FOLDER-MODE MODE [USER:GROUP]
create_draft() {
  as_root test -d "${1%/*}/" || as_root install -d -m "$2" "${1%/*}" || return
  as_root install ${4:+-o "${4%:*}" -g "${4#*:}"} -m "$3" /dev/null "$draft"
}

# install_draft PATH FROM TO [FOLDER-MODE MODE [USER:GROUP]]
install_draft() {
  if [ "$2" = none ]; then create_draft "$1" "$4" "$5" "${6:-}"; else as_root cp -a --remove-destination "$1" "$draft"; fi || return
  as_root dd of="$draft" oflag=nofollow conv=fsync status=none || return
  # A lost connection looks like the end of the content.
  [ "$(sum_file "$draft")" = "$3" ] || return
  [ "$(sum_file "$1")" = "$2" ] || return "$has_changed"
  # Unlike mv, ln fails if somebody else was faster.
  if [ "$2" = none ]; then as_root ln -T "$draft" "$1"; else as_root mv -fT "$draft" "$1"; fi
}

# replace_file PATH FROM TO [FOLDER-MODE MODE [USER:GROUP]], with the content on standard input.
# FROM and TO are as sum_file prints them. An existing file keeps its owner, mode and labels, and links to it stay; the
# last arguments are for a new one. PATH itself is never followed if it is a link.
replace_file() {
  if [ "$3" = none ]; then
    [ "$(sum_file "$1")" = "$2" ] || return "$has_changed"
    as_root rm -f "$1"
    return
  fi
  # The draft is hidden, so that nothing that reads a whole folder loads it.
  draft=${1%/*}/.replacement-$$
  install_draft "$@"
  outcome=$?
  as_root rm -f "$draft"
  return "$outcome"
}
