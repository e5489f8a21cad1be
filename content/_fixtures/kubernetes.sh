# Functions for the scenarios of kubernetes.md.

# Only the errors of the last attempt are shown.
eventually() {
  local end=$((SECONDS + 240))
  until "$@" 2>attempt.log; do
    ((SECONDS < end)) || { cat attempt.log >&2; return 1; }
    sleep 2
  done
}
# pod_has POD JSONPATH PATTERN
pod_has() { kubectl get pod "$1" -o "jsonpath=$2" | grep -Eq "$3"; }
is_pending() { pod_has "$1" '{.status.conditions[*].reason}' Unschedulable; }
keeps_crashing() { pod_has "$1" '{.status.containerStatuses[0].restartCount}' '^[2-9]'; }
is_healthy() { engram-ops health >&2; }

# kubectl's own wait can miss the deletion, and then waits for the new pod of the same name.
replace_pod() { kubectl delete pod "$1" --ignore-not-found --wait=false && eventually pod_has "$1" '<{.metadata.deletionTimestamp}>' '<>'; }

# follow PAGE OPTION…: runs a published page, as on a live system.
follow() {
  echo 'export const config = { targets: { own: { policy: "open" } } };' >runbook.config.mjs
  [ -d operations ] || cp -R "$PROJECT/content/operations" .
  "$PROJECT/runner/bin/runbook" run "operations/$1.md" --target own "${@:2}" >&2
}

deploy() {
  follow distributed-deployment/kubernetes --param "NAMESPACE=$1" --param "IMAGE=$2" --param "STORAGE=$3" \
    --param CPU=50m --param MEMORY=512Mi
}

# Another team's objects, for the audit to watch. They cost nothing, because the pod never gets its volume.
add_neighbour() {
  kubectl create -f - <<'END'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data-billing-0 }
spec: { storageClassName: billing, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: billing }
spec: { podSelector: { matchLabels: { app: billing } }, ingress: [{ ports: [{ port: 5432 }] }] }
---
apiVersion: v1
kind: Pod
metadata: { name: billing-0, labels: { app: billing, restore: nightly } }
spec:
  securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data-billing-0 } }]
  containers:
    - { name: billing, image: localhost/billing, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }
END
}

# The client has its own pod. It starts anew every 20 s, to learn the addresses of new pods.
start_client() {
  local script='until engram-ops spaces create notes; do sleep 1; done
    until [ -e stop ]; do engram-ops load write --space notes --rate 4 --for 20s --history history & echo $! >pid; wait; done
    touch stopped; exec sleep infinity'
  kubectl get deployment engram-ops -o json | jq --arg script "$script" '{apiVersion: "v1", kind: "Pod", metadata: {name: "client"},
    spec: (.spec.template.spec | .containers[0].command = ["sh", "-c", $script])}' | kubectl create -f - &&
    eventually in_client grep -q '"outcome":"ok"' history
}
in_client() { kubectl exec client -- "$@"; }
stop_client() { eventually in_client sh -c '[ -e stop ] || { touch stop; kill "$(cat pid)"; }; test -e stopped'; }

# The cluster is healthy, every copy has every acknowledged write, and every node takes a write.
mended() {
  stop_client && eventually is_healthy && eventually in_client engram-ops history verify history --every-copy >&2 &&
    in_client sh -ec 'nodes=$(engram-ops node list); for node in $nodes; do
      engram-ops api POST /memories/remember --node "$node" --space notes --retry --body "{\"content\": \"served\"}"; done' >&2 &&
    echo mended
}

# Moves a pod to a new host, so that other scenarios do not suffer from what happens there. Sets OWN_HOST.
give_own_host() {
  OWN_HOST=$("$RUNBOOK_KUBE_LAB" add-host "owner=$OWN_NAMESPACE:NoSchedule") &&
    "$RUNBOOK_KUBE_LAB" add-volume "$OWN_HOST" "$OWN_NAMESPACE" "data-$1" "$OWN_SIZE" &&
    kubectl patch statefulset engram --patch "spec: {template: {spec: {tolerations: [{key: owner, value: $OWN_NAMESPACE}]}}}" &&
    kubectl delete pvc "data-$1" --wait=false && replace_pod "$1" && replace_pod "$1" &&
    eventually pod_has "$1" '{.spec.nodeName} {.status.phase}' "^$OWN_HOST Running" && eventually is_healthy &&
    kubectl wait "pod/$1" --for=condition=Ready --timeout=2m
}

# On the lab's router. Without the lab, this would be the caller's own packet filter.
drop_gossip() {
  local address
  address=$(kubectl get pod "$1" -o 'jsonpath={.status.podIP}') && [ -n "$RUNBOOK_KUBE_LAB" ] &&
    nft "table ip $OWN_NAMESPACE { chain forward { type filter hook forward priority 0;
      ip saddr $address udp dport 7946 drop; ip daddr $address udp dport 7946 drop; }; }" &&
    eventually is_cut_off "$1"
}
is_cut_off() { [ "$(engram-ops api GET /cluster/partition/status --node "$1" | jq .is_majority)" = false ]; }

# An S3 server on the lab's router, which ends with this shell, and its secret in all pods.
provide_bucket() {
  local port
  mkdir bucket
  coproc STORAGE { node "$PROJECT/test/support/object-storage-server.mjs" bucket backups locked 10.200.0.1; }
  read -rt 120 port <&"${STORAGE[0]}" &&
    kubectl create secret generic engram-backup --from-literal={AWS_ACCESS_KEY_ID,AWS_SECRET_ACCESS_KEY}=S3RVER \
      --from-literal=AWS_REGION=us-east-1 "--from-literal=AWS_ENDPOINT_URL=http://10.200.0.1:$port" &&
    follow cluster-management/restart-pods
}
