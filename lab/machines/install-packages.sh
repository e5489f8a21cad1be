#!/bin/sh
# Builds a layer with more packages on top of the Debian layer. Runs as root, in its own mount and pid namespaces.
#   install-packages.sh DEBIAN TARGET PACKAGE…
set -eu
debian=$1 target=$2
shift 2
# Another process has built it while this one waited for the lock.
[ ! -e "$target" ] || exit 0
draft=$target.new root=$target.new/root
rm -rf "$draft"
mkdir -p "$draft/upper" "$draft/work" "$root"
sh "${0%/*}/mount-overlay.sh" packages "lowerdir=$debian,upperdir=$draft/upper,workdir=$draft/work" "$root"
trap 'umount --lazy "$root" && rm -rf "$draft"' EXIT
mount -t proc -o ro proc "$root/proc"
# In a container without root, the layer has no devices.
mount -t tmpfs -o mode=755 dev "$root/dev"
mkdir -m 1777 "$root/dev/shm"
cp -P /dev/fd /dev/stdin /dev/stdout /dev/stderr "$root/dev"
for device in null zero full random urandom tty; do
  : >"$root/dev/$device"
  mount --bind "/dev/$device" "$root/dev/$device"
done
for file in /etc/resolv.conf /etc/hosts; do
  [ ! -e "$file" ] || cp --remove-destination "$file" "$root$file"
done
env --ignore-environment PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
  ${http_proxy:+"http_proxy=$http_proxy"} chroot "$root" sh -euc '
  # No package may start its service here: this is the network of the real host.
  printf "#!/bin/sh\nexit 101\n" >/usr/sbin/policy-rc.d
  chmod +x /usr/sbin/policy-rc.d
  apt-get -q update --error-on=any
  apt-get -qy -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io install --no-install-recommends "$@"
  rm -rf /usr/sbin/policy-rc.d /var/cache/apt/* /var/lib/apt/lists/*' sh "$@" </dev/null
mv "$draft/upper" "$target"
