// What the programs print, for the search: the strings of their sources, by the page that helps with them.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A source belongs to the first page whose pattern matches its path. Pages are named by their files. */
const pagesOfSources: readonly (readonly [RegExp, string])[] = [
  [/^runner\/(?:page|plan)\//, 'runbook-format'],
  [/^runner\/judge\//, 'expectations'],
  [/^runner\/cli\/commands\/guide\//, 'step-through'],
  [/^runner\//, 'runbook-cli'],
  [/fault/, 'faults'],
  [/^lab\/|^ops\/(?:testbed|connect|commands\/cluster)\//, 'test-cluster'],
  [/\/doctor\//, 'fix-a-finding'],
  [/^ops\/.*validat/, 'declare-a-cluster-ready'],
  [/conformance|\/answers\//, 'conformance'],
  [/^ops\/.*(?:load|history)\//, 'load-tests'],
  [/\/node\/add\//, 'add-a-node'],
  [/preflight/, 'install-on-a-host'],
  [/capacity/, 'plan-capacity'],
  [/traffic/, 'high-latency'],
  [/\/alert\//, 'monitoring-fails'],
  [/diagnostics/, 'escalation'],
  [/upgrade/, 'rolling-upgrade'],
  [/restore|archive/, 'point-in-time-recovery'],
  [/backup|snapshot|bucket/, 'snapshot-and-export'],
  [/decommission|\/commands\/node\//, 'remove-a-node'],
  [/partition/, 'detect-a-partition'],
  [/rebalance|placement/, 'rebalance-stuck'],
  [/swim|membership|ping/, 'node-cannot-join'],
  [/gossip|patterns|agreement/, 'copies-do-not-converge'],
  [/replication|\/groups\//, 'replication-lag'],
  [/config/, 'node-config'],
  [/security|\bkey|tls|credentials/, 'secure-a-cluster'],
  [/^cluster\/(?:wal|io|cli|node\/disk|start|main)/, 'crash-loop'],
  // Answers of the API that mean an incident, and not a client's mistake.
  [
    /^cluster\/node\/spaces\/(?:refusal|route-to-primary|ask-copies|remote-answer)/,
    'space-without-quorum',
  ],
  [/^cluster\/http\/routes\/status/, 'majority-lost'],
  [/^cluster\/http\/refusals/, 'shed-an-overload'],
  [/^cluster\/http\/(?:guard|own-site)/, 'secure-a-cluster'],
  [/^cluster\/http\/server/, 'crash-loop'],
  [/^cluster\/model\/release/, 'rolling-upgrade'],
  [/^cluster\/(?:net|rpc|http\/peer-requests)/, 'node-cannot-join'],
  [/^cluster\//, 'http-api'],
  [/^ops\/(?:client|cli)\//, 'operator-host'],
  [/^ops\//, 'decision-trees'],
];

/** Error codes of the API that mean an incident. The others are a client's mistakes, which the reference explains. */
const codes = {
  'error-rate-high': ['MEMORY_SYSTEM_ERROR'],
  'high-latency': ['QUERY_TIMEOUT'],
  'majority-lost': ['MEMORY_CLUSTER_UNAVAILABLE'],
  'space-without-quorum': ['MEMORY_CLUSTER_UNAVAILABLE'],
  'shed-an-overload': ['RATE_LIMITED', 'MEMORY_CLUSTER_UNAVAILABLE'],
};

/** What Linux, systemd, Node, ssh and curl print. */
const ofOthers = {
  'crash-loop': [
    'address already in use',
    'too many open files',
    'Main process exited, code',
    'Start request repeated too quickly',
    'Scheduled restart job, restart counter',
    'service: Failed with result',
    'Out of memory: Killed process',
    'JavaScript heap out of memory',
    'control process exited with error code',
  ],
  'unplanned-node-failure': [
    'No route to host',
    'Failed to connect to',
    'Read-only file system',
    'EACCES: permission denied, open',
  ],
  'disk-full': ['No space left on device'],
  'renew-certificates': [
    'SSL certificate problem: certificate has expired',
    'unable to get local issuer certificate',
    'CERT_HAS_EXPIRED',
  ],
  'clock-skew': [
    'certificate is not yet valid',
    'System clock synchronized: no',
    'CERT_NOT_YET_VALID',
  ],
  'change-an-address': ['Cannot assign requested address', 'EADDRNOTAVAIL: address not available'],
  'high-latency': ['Operation timed out after'],
  'operator-host': ['Host key verification failed', 'sudo: a password is required'],
};

/** Help and descriptions, which the reference has already. */
const documentation = /\/(?:command|codes|catalog)\.ts$|^cluster\/contract\//;

export function programMessages(root: string): Readonly<Record<string, readonly string[]>> {
  const byName = new Map<string, readonly string[]>();
  const add = (name: string, texts: readonly string[]) =>
    byName.set(name, [...(byName.get(name) ?? []), ...texts]);
  for (const [name, texts] of [...Object.entries(codes), ...Object.entries(ofOthers)])
    add(name, texts);
  for (const file of globSync('{cluster,lab,ops,runner}/**/*.ts', { cwd: root }).sort()) {
    const name = pagesOfSources.find(([pattern]) => pattern.test(file))?.[1];
    if (name === undefined || documentation.test(file)) continue;
    add(name, phrasesIn(readFileSync(join(root, file), 'utf8')));
  }
  const pages = globSync('{operations/*,guides,reference}/*.md', { cwd: join(root, 'content') });
  const pathOf = (name: string) =>
    `/${pages.find((page) => page.endsWith(`/${name}.md`))?.slice(0, -3) ?? name}/`;
  return Object.fromEntries([...byName].map(([name, texts]) => [pathOf(name), texts]));
}

/** Outside comments, only strings have several words in a row that begin at a quote or after a `${…}`. */
function phrasesIn(source: string): readonly string[] {
  const code = source.replaceAll(/^\s*(?:\/\/|\/?\*).*$/gm, '').replaceAll('\\`', ' ');
  const parts = code.match(/(?<=['"`}])(?:[^'"`{}$\\\n]|(?<=\w)'(?=\w))+/g) ?? [];
  return parts.filter((part) => /[a-z]+,? [a-z]+,? [a-z]+/i.test(part));
}
