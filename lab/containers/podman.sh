#!/bin/bash
# Configures Podman in a sandbox, which has neither systemd nor a route to a registry. Its store is /store.
set -euo pipefail
cat >/etc/containers/storage.conf <<'END'
[storage]
driver = "overlay"
graphroot = "/store/containers"
runroot = "/run/containers"
END
files=$(ulimit -Hn)
cat >/etc/containers/containers.conf <<END
[containers]
# Podman's own would be above the limits of this process.
default_ulimits = ["nofile=$files:$files", "nproc=4096:4096"]
log_driver = "k8s-file"
[engine]
cgroup_manager = "cgroupfs"
compat_api_enforce_docker_hub = false
events_logger = "file"
runtime = "runc"
[network]
network_backend = "netavark"
END
rm -f /etc/containers/registries.conf.d/shortnames.conf
echo '127.0.0.1 localhost' >/etc/hosts
: >/etc/resolv.conf
