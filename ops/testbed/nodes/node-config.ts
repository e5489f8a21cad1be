// Generates the engram.toml that `cluster up` writes on every host, with the documented addresses.
import { ports } from '../../client/ports.ts';
import type { HostRecord, Profile } from '../state/record.ts';
import { defaultFaultsFile } from './faults-file.ts';

/** Paths as the node sees them; absent ones are not configured. */
export type NamedFiles = {
  readonly data?: string;
  readonly faults?: string;
  readonly keys?: string;
  readonly secret?: string;
  readonly ca?: string;
  readonly certificate?: string;
  readonly certificateKey?: string;
};

/** The files of a host that a node of this cluster needs. */
export function namedFiles(
  files: Required<NamedFiles>,
  { isKeyed, tls }: { readonly isKeyed: boolean; readonly tls: boolean },
): NamedFiles {
  const { data, faults, keys, secret, ca, certificate, certificateKey } = files;
  return {
    data,
    faults,
    ...(isKeyed ? { keys, secret } : {}),
    ...(tls ? { ca, certificate, certificateKey } : {}),
  };
}

/** The configuration of one of the `members`. In loopback mode environment variables override the addresses. */
export function nodeConfig(
  profile: Profile,
  members: readonly HostRecord[],
  host: HostRecord,
  files: NamedFiles,
): string {
  const seeds = members.map(({ id }) => JSON.stringify(`${id}:${ports.swim}`)).join(', ');
  return `profile = "${profile}"

[cluster]
enabled = true
node_id = ${JSON.stringify(host.id)}

[cluster.discovery]
type = "static"
seed_nodes = [${seeds}]

[cluster.network]
swim_bind = "0.0.0.0:${ports.swim}"
advertise_addr = "${host.address}:${ports.swim}"

[server]
http_bind = "0.0.0.0"
${files.data === undefined ? '' : persistenceTable(files.data)}${securityTable(files)}${tlsTable(files)}${files.faults === undefined ? '' : testTable(files.faults)}`;
}

function securityTable({ keys, secret }: NamedFiles): string {
  if (keys === undefined) return '\n[security]\nauth_mode = "none"\n';
  return `
[security]
auth_mode = "api_key"
api_keys.storage_path = ${JSON.stringify(keys)}
cluster_secret_file = ${JSON.stringify(secret)}
`;
}

function tlsTable({ ca, certificate, certificateKey }: NamedFiles): string {
  if (certificate === undefined) return '';
  return `
[server.tls]
cert_file = ${JSON.stringify(certificate)}
key_file = ${JSON.stringify(certificateKey)}
ca_file = ${JSON.stringify(ca)}
`;
}

function persistenceTable(data: string): string {
  return `
[persistence]
data_root = ${JSON.stringify(data)}
`;
}

/** Enables `engram-ops fault` for the node. */
function testTable(faults: string): string {
  const file = faults === defaultFaultsFile ? '' : `faults_file = ${JSON.stringify(faults)}\n`;
  return `
[test]
faults = true
${file}`;
}

/** The same file after years in an editor: comments, on most hosts a list of several lines, and settings of this host. */
export function formatByHand(config: string, number: number): string {
  const spreadList = (_: string, seeds: string): string =>
    [
      'seed_nodes = [',
      ...seeds.split(', ').map((seed, index) => `    ${seed},   # rack ${index + 1}`),
      ']',
    ].join('\n');
  const text = config
    .replace('[cluster]\n', '# Ask the storage team before you change this table.\n[cluster]\n')
    .replace(
      /^http_bind = .*/m,
      `$&   # the load balancer has its own address\nnames = [ 'kv${number % 90}.example' ]`,
    )
    .replace(
      /^data_root = .*/m,
      `$&\n  checkpoint_bytes   = ${32 + (number % 3) * 8}_000_000  # measured on this disk`,
    );
  return number % 3 === 0 ? text : text.replace(/^seed_nodes = \[(.*)\]$/m, spreadList);
}
