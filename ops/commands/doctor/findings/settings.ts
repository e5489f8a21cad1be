// Keys whose values differ between nodes. Hosts differ on purpose, so a key is a finding only if it explains a symptom.
import { findOddOnes, type Odd } from '../../../../host/index.ts';
import type { Facts, NodeFacts, NodeSettings } from '../facts.ts';
import { staleSeconds } from './answers.ts';
import { duration, type Finding, finding, list, on, type Severity } from './finding.ts';
import { missedBy, settingsOf } from './situation.ts';

/** Nodes that differ in one of these cannot work together, or do not serve the same clients. */
const essentials: readonly (readonly [
  key: string,
  title: string,
  isOn: (settings: NodeSettings) => boolean,
])[] = [
  ['cluster.enabled', '`cluster.enabled`', ({ clustered }) => clustered],
  ['server.tls.cert_file', 'TLS', ({ certificateFile }) => certificateFile !== null],
  ['security.cluster_secret_file', 'The cluster secret', ({ secretFile }) => secretFile !== null],
  ['security.auth_mode', 'Authentication', ({ keysFile }) => keysFile !== null],
];

/** Keys that describe the cluster, and not one host. */
const shared =
  /^(profile$|cluster\.(swim|gossip|replication|partition|rebalance)\.|router\.|consolidation\.|security\.rate_limit)/;

/** By key, the symptom that its value explains on this node, if there is one. */
const symptoms: Readonly<Record<string, (odd: Odd<NodeFacts, string>) => string | undefined>> = {
  'consolidation.interval': ({ node, value }) => {
    const age = node.api.metrics['engram_consolidation_freshness_seconds'] ?? 0;
    return age > staleSeconds && readSeconds(value) > staleSeconds
      ? `Its last consolidation was ${duration(age * 1_000)} ago`
      : undefined;
  },
};

const unitSeconds: Readonly<Record<string, number>> = {
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3_600,
  d: 86_400,
};

function readSeconds(text: string): number {
  return [...text.matchAll(/([\d.]+)([a-z]+)/g)].reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (unitSeconds[unit] ?? 0),
    0,
  );
}

export function compareSettings(facts: Facts): readonly Finding[] {
  const { nodes } = facts;
  const grave = essentials.flatMap(([key, title, isOn]) =>
    findOddOnes(nodes, (node) => {
      const settings = settingsOf(node);
      return settings && (isOn(settings) ? 'enabled' : 'disabled');
    }).map((odd) => reportKey(odd.node, key, 'critical', [describeOdd(title, odd)])),
  );
  const keys = new Set(nodes.flatMap(({ api }) => Object.keys(api.configuration ?? {})));
  const slight = [...keys]
    .filter((key) => shared.test(key))
    .flatMap((key) =>
      findOddOnes(nodes, ({ api }) => api.configuration?.[key]).map((odd) => {
        const symptom = symptoms[key]?.(odd);
        return reportKey(odd.node, key, symptom ? 'warning' : 'notice', [
          describeOdd(`\`${key}\``, odd),
          symptom,
        ]);
      }),
    );
  return [...grave, ...compareGossipPorts(facts), ...slight];
}

/** Firewalls know only the usual port. */
function compareGossipPorts(facts: Facts): readonly Finding[] {
  const links = facts.nodes.flatMap(({ host }) => host?.network?.links ?? []);
  return findOddOnes(facts.nodes, ({ api }) => api.settings?.swimPort.toString())
    .filter(({ others }) => others.length > 1)
    .filter(
      ({ node }) =>
        missedBy(node, facts).length > 0 ||
        links.some(({ to, udp }) => to === node.id && udp === false),
    )
    .map((odd) =>
      reportKey(odd.node, 'cluster.network.swim_bind', 'critical', [
        describeOdd('The gossip port', odd),
        'Other nodes do not reach it',
      ]),
    );
}

function describeOdd(title: string, { value, usual, others }: Odd<NodeFacts, string>): string {
  return `${title} is ${value} here, and ${usual} on ${list(others)}`;
}

function reportKey(
  node: NodeFacts,
  name: string,
  severity: Severity,
  evidence: readonly (string | undefined)[],
): Finding {
  const command = on(
    node,
    'sudo',
    'cat',
    node.host?.configuration?.path ?? '/etc/engram/engram.toml',
  );
  return finding('config-differs', severity, node, {
    object: { kind: 'key', name },
    evidence,
    command,
  });
}
