#!/bin/bash
# Makes a sandbox of isolate.sh into a workstation with Docker, Podman and the user 1000, and runs until its input ends.
# /opt/base has the base image and the settings of the real host's resolver.
set -euo pipefail
user=$(id -nu 1000)
mkdir -p /dev/{net,pts} /run/whole/{proc,sys} /etc/containers /var/lib/{home,tmp}
mknod -m 666 /dev/net/tun c 10 200
mount -t devpts -o newinstance,ptmxmode=666 devpts /dev/pts
ln -s pts/ptmx /dev/ptmx
chmod 1777 /dev/shm /var/lib/tmp
mount --bind /var/lib/tmp /tmp
mount --bind /var/lib/home /home
install -d -m 700 -o 1000 -g 1000 /home/user /run/user/1000
usermod --home /home/user --append --groups docker "$user"
echo "127.0.0.1 localhost $HOSTNAME" >/etc/hosts
cp --remove-destination /opt/base/resolv.conf /etc/
# A user namespace may mount these only where they are fully visible already.
chmod 700 /run/whole
mount -t proc proc /run/whole/proc
mount -t sysfs sysfs /run/whole/sys
mount -o remount,rw /run/whole/sys
printf '%s\n' '[engine]' 'cgroup_manager = "cgroupfs"' 'events_logger = "file"' '[containers]' 'log_driver = "k8s-file"' \
  >/etc/containers/containers.conf
printf '%s\n' '[storage]' 'driver = "overlay"' >/etc/containers/storage.conf

# Like a login under systemd, which gives the user a control group of version 2.
cat >/usr/local/bin/as-user <<'END'
#!/bin/bash -e
if [ "$1" = podman ]; then
  if [ ! -e /sys/fs/cgroup/cgroup.procs ]; then
    exec unshare --mount sh -ec 'umount --recursive /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup; exec "$@"' sh "$0" "$@"
  fi
  mkdir -p /sys/fs/cgroup/user
  chown -R 1000:1000 /sys/fs/cgroup/user
  echo 0 >/sys/fs/cgroup/user/cgroup.procs
fi
cd /home/user
exec setpriv --reuid=1000 --regid=1000 --init-groups --reset-env env XDG_RUNTIME_DIR=/run/user/1000 "${@:2}"
END
chmod +x /usr/local/bin/as-user

dockerd --default-ulimit "nofile=$(ulimit -Hn)" &>/var/log/docker.log &
timeout 120 sh -c 'until docker info >/dev/null 2>&1; do sleep 0.5; done' || { tail /var/log/docker.log >&2 && exit 1; }
echo ready
cat
