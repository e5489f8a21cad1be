// The configuration of a node of a new cluster. Pure.
import { ports } from '../../client/ports.ts';

export const secretPath = '/etc/engram/cluster-secret';

/** Every node lists all nodes as seeds, so that the cluster can form again whichever of them is down. */
export function writeConfiguration(node: string, nodes: readonly string[]): string {
  const seeds = nodes.map((seed) => `"${seed}:${ports.swim}"`).join(', ');
  return `[server]
http_bind = "0.0.0.0"

[server.tls]
cert_file = "/etc/engram/node.pem"
key_file = "/etc/engram/node.key"
ca_file = "/etc/engram/ca.pem"

[security]
auth_mode = "api_key"
api_keys.storage_path = "/etc/engram/api_keys.json"
cluster_secret_file = "${secretPath}"

[persistence]
data_root = "/var/lib/engram/data"

[cluster]
enabled = true
node_id = "${node}"

[cluster.discovery]
type = "static"
seed_nodes = [${seeds}]

[cluster.network]
swim_bind = "0.0.0.0:${ports.swim}"
advertise_addr = "${node}:${ports.swim}"
`;
}
