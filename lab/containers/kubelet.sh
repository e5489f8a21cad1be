#!/bin/bash
# Makes a Kubernetes node of the host on which it runs.
#   kubelet.sh ROUTER ADDRESS POD-NETWORK TAINT
set -euo pipefail
router=$1 address=$2 pods=$3 taint=$4
daemon() { setsid --fork "$@" </dev/null >"/var/log/$1.log" 2>&1; }

ip address add "$address/24" dev eth0
ip link set eth0 up
ip route add default via "$router"
sysctl -q net.ipv4.ip_forward=1
mkdir /run/networks
jq -n --arg subnet "$pods" '{cniVersion: "1.0.0", name: "pods",
  plugins: [{type: "ptp", ipam: {type: "host-local", $subnet, routes: [{dst: "0.0.0.0/0"}]}}]}' >/run/networks/pods.conflist

# Without CAP_SYS_RESOURCE, as in many containers, no process may lower its OOM score or raise a limit.
score=$(</proc/self/oom_score_adj)
cat >/run/containerd.toml <<'END'
version = 2
[plugins."io.containerd.grpc.v1.cri"]
cni = { bin_dir = "/usr/lib/cni", conf_dir = "/run/networks" }
disable_apparmor = true
restrict_oom_score_adj = true
sandbox_image = "localhost/pause:latest"
END
daemon containerd --config /run/containerd.toml
shopt -s nullglob
for archive in /lab/busybox.tar /images/*.tar; do ctr --connect-timeout 2m --namespace k8s.io images import "$archive" >/dev/null; done

cat >/run/kubelet.yml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
clusterDNS: [$router]
clusterDomain: cluster.local
resolvConf: ""
# Nothing outside the lab can connect.
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
maxOpenFiles: $(ulimit -Hn)
oomScoreAdj: $score
makeIPTablesUtilChains: false
# Memory, swap and disk are those of the real host.
failSwapOn: false
evictionHard: { memory.available: "0%" }
imageGCHighThresholdPercent: 100
END
daemon kubelet --config /run/kubelet.yml --kubeconfig /lab/kubeconfig --node-ip "$address" ${taint:+--register-with-taints "$taint"}
# With 0, it leaves the kernel's connection tracking as it is.
daemon kube-proxy --kubeconfig /lab/kubeconfig --proxy-mode nftables --oom-score-adj "$score" \
  --conntrack-{max-per-core,tcp-timeout-established,tcp-timeout-close-wait}=0
