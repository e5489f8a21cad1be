# shellcheck shell=sh
# Prints the state of a host's network, and tries its connections to other hosts. Writes nothing.

# Prints all queueing disciplines, and then the classes and filters of each device that has some.
print_shaping() {
  all=$(tc -s qdisc show) || return
  echo "$all"
  echo "$all" | while read -r _ type _ _ device place _; do
    case $type:$place in
      htb:root | prio:root)
        echo "device $device"
        tc -s class show dev "$device"
        tc filter show dev "$device"
        ;;
    esac
  done
}

# print_sockets UNIT [PROCESS] prints the listening sockets, with "own" after those of the unit's processes of that name.
# A process that has gone at this moment counts as the unit's.
print_sockets() {
  marker=${2:+\"$2}'",pid='
  all=$(ss -Hlntup) || return
  echo "$all" | while read -r line; do
    pid=${line##*"$marker"}
    pid=${pid%%,*}
    case $line in
      *"$marker"*) if [ ! -e "/proc/$pid" ] || grep -qsF "/$1.service" "/proc/$pid/cgroup"; then line="$line own"; fi ;;
    esac
    echo "$line"
  done
}

# print_route ADDRESS 4|6 prints the route that is taken, and then all that cover the address.
print_route() {
  ip route get "$1"
  ip "-$2" route show table all match "$1"
}

# The probes print the seconds that it took to connect, or 0. They exit as curl does: with 7 if the connection is refused,
# and with 28 if there is no answer in time.

# probe_tcp ADDRESS PORT connects and sends nothing, so it suits any protocol.
probe_tcp() {
  began=$(date +%s%3N)
  # shellcheck disable=SC2016
  said=$(timeout 2.5 bash -c ': <"/dev/tcp/$1/$2"' bash "$1" "$2" 2>&1)
  case $? in
    0) echo "$(($(date +%s%3N) - began))e-3" ;;
    1) echo 0; return 7 ;;
    124) echo 0; return 28 ;;
    *) echo "$said"; return 127 ;;
  esac
}

# request_url AUTHORITY_FILE SECONDS URL [OPTION...] replaces its subshell, so that `kill` reaches curl.
request_url() {
  authority=$1 limit=$2
  shift 2
  exec curl -qs --noproxy '*' ${authority:+--cacert "$authority"} -o /dev/null -m "$limit" -w '%{time_connect}' "$@"
}

# probe_http SCHEME HOST:PORT/PATH [AUTHORITY_FILE] sends a request that fills even a jumbo frame. It also prints
# "large-lost" if only a small request is answered.
probe_http() {
  padding="X-Padding: $(printf %09000d 0)"
  seconds=$(request_url "$3" 2.5 "$1://$2" -H "$padding")
  code=$?
  case $code:$1:$seconds in
    28:https:* | 28:*[1-9]*) ;;
    *) echo "$seconds"; return $code ;;
  esac
  # curl 7.88 also prints 0 if it has connected, and the TLS handshake has timed out. Without TLS it tells the two apart.
  # These requests overlap: a node that is only busy does not answer the later one alone.
  request_url "$3" 2 "http://$2" -H "$padding" >/dev/null &
  large=$!
  again=$(request_url "$3" 1 "http://$2")
  small=$?
  case $seconds in *[1-9]*) echo "$seconds" ;; *) echo "$again" ;; esac
  if [ $small = 28 ]; then
    kill $large
  else
    wait $large
    [ $? != 28 ] || echo large-lost
  fi
  return 28
}
