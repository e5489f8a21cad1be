#!/bin/sh
# Installs Engram in a layer on top of Debian, like the pages "Set up the operator's host" and "Install Engram on a
# host". The layer already contains the releases. Runs in its own mount namespace.
#   install.sh DEBIAN LAYER
set -eu
debian=$1 layer=$2
mkdir "$layer.work" "$layer.root"
mount -t overlay engram -o "lowerdir=$debian,upperdir=$layer,workdir=$layer.work" "$layer.root"
chroot "$layer.root" sh -eu <"${0%/*}/accounts.sh"
chroot "$layer.root" sh -eu <<'END'
useradd --system --home-dir /var/lib/engram --shell /usr/sbin/nologin engram
install -d /etc/engram
cd /opt/engram/releases
# Copies have the modes of the project's files, which depend on the umask of whoever installed it.
chmod -R u=rwX,go=rX .
sort -u */SHA256SUMS >SHA256SUMS
ln -s /opt/engram/current/engram /usr/local/bin/engram
install -m 644 "$(ls -d [0-9]* | sort -V | tail -n 1)/engram.service" /etc/systemd/system/engram.service
END
umount "$layer.root"
rm -rf "$layer.root" "$layer.work"
