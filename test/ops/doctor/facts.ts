// The facts of a healthy cluster, for tests to spoil.
import { readSettings } from '../../../ops/commands/doctor/collect/settings.ts';
import type { Facts, NodeFacts, NodeHost } from '../../../ops/commands/doctor/facts.ts';

export type Writable<T> = { -readonly [Key in keyof T]: Writable<T[Key]> };
type Known<T> = { [Key in keyof T]: NonNullable<T[Key]> };
export type Host = Writable<Known<NodeHost>>;

export const now = Date.parse('2030-01-01T00:00:00Z');
const day = 86_400_000;

export function healthy(ids: readonly string[]): Writable<Facts> {
  const facts: Facts = {
    at: now,
    nodes: ids.map((id) => nodeOf(id, ids)),
    cluster: { version: '0.3.0', missingCopies: [], lag: [], differing: [], rebalance: null },
    monitoring: null,
    unchecked: [],
  };
  return JSON.parse(JSON.stringify(facts));
}

const addressOf = (id: string, ids: readonly string[]) => `192.0.2.${ids.indexOf(id) + 1}`;

function nodeOf(id: string, ids: readonly string[]): NodeFacts {
  const host = hostOf(id, ids);
  return {
    id,
    url: `http://${id}:7432`,
    login: `ssh ${id}`,
    loginFailure: null,
    host,
    api: {
      ...{ failure: null, certificate: null, keyRefusal: null, syncMs: 2, drainedSince: null },
      health: { id, version: '0.3.0', reasons: [], draining: false, initialized: true },
      clock: [-5, 5],
      members: ids.map((other) => ({ id: other, url: '', draining: false, startedAt: now - day })),
      partition: {
        majority: true,
        forced: false,
        voters: ids.map((other) => ({ id: other, state: 'alive' })),
      },
      settings: host.configuration?.settings ?? null,
      configuration: { profile: 'default', 'cluster.node_id': id },
      metrics: {},
    },
  };
}

function hostOf(id: string, ids: readonly string[]): NodeHost {
  const settings = readSettings({
    'cluster.enabled': 'true',
    'cluster.node_id': id,
    'security.cluster_secret_file': '/etc/engram/secret',
  });
  return {
    clock: [-100, 100],
    log: [],
    service: {
      ...{ state: 'running', startsAtBoot: true, outdated: false, user: 'engram', pid: 7 },
      ...{ frozen: false, upMs: day, exits: [], overrides: [] },
      limits: {
        openFiles: 65_536,
        memory: null,
        addressSpace: null,
        fileSize: null,
        tasks: 4_915,
        cpus: null,
      },
    },
    program: {
      path: '/opt/engram/current/engram',
      version: '0.3.0',
      failure: null,
      architecture: 'x86_64',
      checksum: 'a',
      altered: [],
    },
    configuration: {
      ...{ path: '/etc/engram/engram.toml', settings, refusal: null, certificate: null },
      ...{ secretChecksum: 'b', keysChecksum: null, keyNames: [], changed: [] },
    },
    data: { path: settings.data, node: id, cluster: 'c0ffee00', drainedSince: null, denied: [] },
    volume: {
      ...{
        mountPoint: '/',
        readOnly: false,
        unmounted: null,
        largest: [],
        mostFiles: [],
        held: [],
      },
      ...{ bytes: { size: 2 ** 36, free: 2 ** 35 }, inodes: { size: 0, free: 0 } },
    },
    network: {
      interfaces: [{ name: 'eth0', address: addressOf(id, ids), mtu: 1_500, shaping: null }],
      listeners: [],
      dropping: [],
      names: Object.fromEntries(ids.map((other) => [other, [addressOf(other, ids)]])),
      links: ids.map((to) => ({
        to,
        address: addressOf(to, ids),
        port: 7432,
        swimPort: 7946,
        noRoute: null,
        tcp: 'answered',
        udp: true,
      })),
    },
  };
}
