# What all nodes have in common. A change is read at the next start of each pod, and starts none.
apiVersion: v1
kind: ConfigMap
metadata:
  name: engram
  namespace: engram
  labels:
    app.kubernetes.io/name: engram
data:
  engram.toml: |
    [server]
    http_bind = "0.0.0.0"

    [persistence]
    # Below the mount: a new volume has lost+found in it, and the node wants a folder of its own.
    data_root = "/var/lib/engram/data"

    [cluster]
    # node_id is left out: it is the name of the pod, such as engram-0.
    enabled = true

    [cluster.discovery]
    type = "static"
    # Further pods find the cluster through these.
    seed_nodes = ["engram-0.engram:7946", "engram-1.engram:7946", "engram-2.engram:7946"]

    [cluster.network]
    # Others reach the pod by its address, which ENGRAM_CLUSTER_ADVERTISE_ADDR has.
    swim_bind = "0.0.0.0:7946"

    [security]
    auth_mode = "api_key"
    api_keys.storage_path = "/etc/engram-keys/api_keys.json"
    cluster_secret_file = "/etc/engram-keys/cluster-secret"
