// Examines the host that is to become a node.
import { readValues } from '../../../../host/index.ts';
import { askHost, askOperator } from '../../../checks/preflight/ask.ts';
import { checkBeforehand } from '../../../checks/preflight/checks.ts';
import { describeReason } from '../../../cli/failure.ts';
import type { Connection } from '../../../client/connection.ts';
import { listConfigErrors } from '../../../client/edit/config.ts';
import { parseFields, readDataOwner, sumSecret } from '../../../client/host-data.ts';
import { type Host, keptFolder, readHostFile, replaceHostFile } from '../../../client/host-file.ts';
import { listedAddress } from '../../../client/hosts-file.ts';
import { ports } from '../../../client/ports.ts';
import { remoteOn } from '../../../client/ssh.ts';
import type { Cluster } from '../../../procedures/cluster.ts';
import type { AdditionRequest } from '../../../procedures/nodes/addition.ts';
import { listStaleKeys } from '../../../procedures/stale-keys.ts';
import { requireSeeds, type SeedList } from '../seeds.ts';
import { renamed, withNode } from './configuration.ts';

/** What an addition leaves on the host before it starts the node, so that a later call knows its own work. */
type Intent = { readonly clusterId: unknown; readonly replaces: string | null };

const intentPath = `${keptFolder}/addition.json`;
/** Lists the node's data directory. Only root can read it; a folder that cannot be read does not count as empty. */
const lookForData = `folder=\${ENGRAM_DATA_DIR:-/var/lib/engram/data}
! sudo test -e "$folder" || sudo ls -A "$folder" || echo "$folder could not be checked"`;

export async function readIntent(host: Host): Promise<Intent> {
  const file = await readHostFile(host, intentPath).catch(describeReason);
  const { cluster_id, replaces } = parseFields(typeof file === 'string' ? '' : String(file.bytes));
  return { clusterId: cluster_id, replaces: typeof replaces === 'string' ? replaces : null };
}

export async function writeIntent(host: Host, { clusterId, replaces }: Intent): Promise<void> {
  const { bytes } = await readHostFile(host, intentPath);
  const text = `${JSON.stringify({ cluster_id: clusterId, replaces })}\n`;
  await replaceHostFile(host, intentPath, bytes, Buffer.from(text));
}

/** The configuration of a member, for the new node. */
export function composeConfiguration(pattern: SeedList, node: string): string {
  const seeds = withNode(requireSeeds(pattern).seeds, node, ports.swim);
  return renamed(pattern.text, { from: pattern.node, to: node, seeds });
}

export type Examination = AdditionRequest & {
  readonly connection: Connection;
  readonly cluster: Cluster;
  /** Of a member, which the new node is to be like. */
  readonly pattern: SeedList;
  readonly isRunning: boolean;
  readonly intent: Intent;
};

/** Why the host could not become a node: what is missing, and what should not be there. */
export async function listUnfitness(examination: Examination): Promise<readonly string[]> {
  const { connection, node, pattern, isRunning } = examination;
  const { environment } = connection;
  const [host, member] = [
    { node, environment },
    { node: pattern.node, environment },
  ];
  const { failures, isInstalled } = await checkHost(examination);
  if (!isInstalled) return failures;
  const found = await Promise.all([
    listOldData(host, examination),
    listStaleKeys(host, member),
    compareSecrets(host, member, pattern),
    isRunning ? [] : listConfigErrors(host, composeConfiguration(pattern, node)),
  ]);
  return [...failures, ...found.flat()];
}

/** The checks of `engram-ops preflight`. A node that runs already is past them. */
async function checkHost({ connection, cluster, node, replaces, isRunning }: Examination) {
  if (isRunning) return { failures: [], isInstalled: true };
  const { environment, testCluster } = connection;
  // On a test host that shares its network with others, only sockets bound to its own address count as in use.
  const address = testCluster
    ? testCluster.hosts.find(({ id }) => id === node)?.address
    : listedAddress(node);
  const [operator, report] = await Promise.all([
    askOperator(environment),
    askHost(address === undefined ? { node } : { node, address }, [], ports, environment),
  ]);
  // A small volume must not keep a cluster from getting its missing copies back.
  const limits = { minFree: replaces === undefined ? 2 ** 30 : 0, maxSkew: 500 };
  const failures = checkBeforehand(operator, [report], { ...limits, running: false, ports })
    .filter(({ state }) => state === 'fail')
    .map(({ name, detail }) => `${name}: ${detail}`);
  const version = typeof report.facts === 'string' ? null : report.facts.version;
  const versions = [...new Set(cluster.members.flatMap((member) => member.version ?? []))];
  if (version !== null && !versions.includes(version))
    failures.push(
      `${node} has engram ${version}, but the nodes of the cluster have ${versions.join(', ')}`,
    );
  return { failures, isInstalled: version !== null };
}

/** A node that has started and never joined has written only its identity, and may start again with it. */
async function listOldData(
  host: Host,
  { cluster, isRunning, intent }: Examination,
): Promise<readonly string[]> {
  const { node, environment } = host;
  const { out } = await remoteOn(node, environment).run(lookForData);
  if (out.trim() === '') return [];
  const { nodeId, clusterId } = await readDataOwner(host);
  const isRemoved = cluster.removed.includes(node);
  // A removed node that has started with an empty disk was turned away.
  const isOwnAttempt =
    nodeId === node && (isRunning || isRemoved || intent.clusterId === cluster.id);
  if (isRemoved && clusterId === cluster.id)
    return [`${node} still has its data from before it was removed: move its data directory aside`];
  if (isOwnAttempt && (clusterId ?? cluster.id) === cluster.id) return [];
  return [`${node} has data from an earlier installation: ${out.trim().split('\n').join(', ')}`];
}

async function compareSecrets(host: Host, member: Host, { text }: SeedList) {
  const path = readValues(text).get('security.cluster_secret_file');
  if (typeof path !== 'string') return [];
  const [own, wanted] = await Promise.all([sumSecret(host, path), sumSecret(member, path)]);
  if (own === wanted) return [];
  return [`${host.node} has another cluster secret than ${member.node}: copy ${path} from there`];
}
