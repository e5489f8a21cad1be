#!/bin/sh
# Runs a command as root below two user namespaces of an ordinary user, and leaves them open: the operator's as file
# descriptor 8, and within it that of logins on the hosts as 9. A process has all rights in the namespaces below its
# own, so the operator can log in, and `sudo` works for both, although all three users are the caller.
#   users.sh UNSHARE-OPTION… COMMAND…
ordinary='unshare --user --map-user=1000 --map-group=1000'
case $1 in
  operator) shift; exec $ordinary sh "$0" login "$@" 8</proc/self/ns/user ;;
  login) shift; exec unshare --user --map-root-user "$@" 9</proc/self/ns/user ;;
  *) exec $ordinary sh "$0" operator "$@" ;;
esac
