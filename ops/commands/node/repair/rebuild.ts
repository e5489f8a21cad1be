// `node rebuild`: lets a node fetch all its copies again, under its own name. What it had is kept beside the new data.
import { parseDuration } from '../../../cli/duration.ts';
import { Failure, Refusal } from '../../../cli/failure.ts';
import { print, printJson } from '../../../cli/output.ts';
import { clusterClient } from '../../../client/cluster-client.ts';
import type { Connection } from '../../../client/connection.ts';
import { parseFields, readHostSettings, runAsRoot } from '../../../client/host-data.ts';
import type { Host } from '../../../client/host-file.ts';
import { remoteOn } from '../../../client/ssh.ts';
import { connect } from '../../../connect/connect.ts';
import { awaitAllCopies, requireOthersAlive } from '../../../procedures/cluster-state.ts';
import { restartSilently } from '../../../procedures/restart/restart.ts';
import { listStaleKeys } from '../../../procedures/stale-keys.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  runTasks,
  type Task,
  type WorkOptions,
} from '../../../procedures/work.ts';

type Options = WorkOptions & { readonly within: string; readonly otherCluster?: boolean };

/** What a data directory holds. `path` has no links in it. */
type OldData = {
  readonly path: string;
  readonly clusterId: unknown;
  /** A file that belongs to somebody else, with its owner. Empty if there is none. */
  readonly foreignFile: string;
  readonly isMountPoint: boolean;
  /** The free space that would remain beside a second copy of the data. */
  readonly spareKiB: number;
};

const leastSpareKiB = 16 * 1024;

export async function rebuildNode(name: string, options: Options): Promise<void> {
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const connection = await connect(options);
  const node = connection.requireNode(name);
  if (connection.statefulSet)
    throw new Failure('usage', `${node} is a pod`, { hint: 'delete its claim, and then the pod' });
  const work = { why: `rebuild ${node}`, nodes: [node] };
  await requireUnmarked(connection, work, options);
  const isAlive = await requireOthersAlive(connection, node);
  const tasks = [
    ...(isAlive ? [] : await planFreshStart(connection, node, options, options.during ?? work.why)),
    {
      what: `Wait until ${node} has fetched all its copies`,
      run: () => awaitAllCopies(connection, within),
    },
  ];
  if (options.dryRun)
    return printPlan(
      options,
      `rebuild ${node}`,
      tasks.map(({ what }) => what),
    );
  await doWork(connection, work, options, () => runTasks(tasks, options));
  if (options.json) printJson({ node, state: 'rebuilt' });
  else print(`${node} has all its copies again`);
}

async function planFreshStart(
  connection: Connection,
  node: string,
  options: Options,
  during: string,
): Promise<readonly Task[]> {
  const host = { node, environment: connection.environment };
  const client = clusterClient(connection, node);
  const { spaces } = await client.get<'getSpaces'>('/spaces');
  const orphan = spaces.find(({ primary_node }) => primary_node === null);
  if (orphan)
    throw new Refusal(
      `refused: ${orphan.id} has no primary, so the disk of ${node} may hold the last copy of some writes`,
    );
  const settings = await readHostSettings(host);
  const configured = settings.find('cluster.node_id') ?? node;
  if (configured !== node)
    throw new Refusal(`refused: the configuration on ${node} is that of ${configured}`, {
      hint: 'correct cluster.node_id first; the data may be right',
    });
  await requireCurrentKeys(connection, host);
  const start = {
    what: `Start ${node} with an empty data directory`,
    run: () => restartSilently(node, { ...options, during, wait: true }),
  };
  const data = await readOldData(host, settings.dataRoot);
  if (data === undefined) return [start];
  const { cluster_id: clusterId } = await client.get<'getMembers'>('/members');
  requireMovable(node, data, options.otherCluster ? data.clusterId : clusterId);
  const kept = `${data.path}.refused-${Math.floor(Date.now() / 1_000)}`;
  return [
    {
      what: `Stop ${node}, and keep its data in ${kept}`,
      run: () => moveAside(host, data.path, kept),
    },
    start,
  ];
}

/** The data directory remembers revoked keys. Without it, only the host's key file keeps them out. */
async function requireCurrentKeys(connection: Connection, host: Host): Promise<void> {
  const member = (await connection.serving()).find(({ id }) => id !== host.node);
  const details = member ? await listStaleKeys(host, { ...host, node: member.id }) : [];
  if (details.length > 0) throw new Refusal(`refused: ${host.node} has old API keys`, { details });
}

/** Undefined if the directory is missing or empty. */
async function readOldData(host: Host, dataRoot: string): Promise<OldData | undefined> {
  const script = `cd "$1" 2> /dev/null && [ -n "$(ls -A)" ] || exit 0
pwd -P
cat node.json 2> /dev/null | tr -d '\\n'; echo
echo "$(find "$(pwd -P)" -not -user engram -printf '%p belongs to %u' -quit)"
mountpoint -q . && echo mounted || echo
echo $(($(df -k --output=avail . | tail -n 1) - $(du -sk | cut -f 1)))`;
  const out = await runAsRoot(host, `read ${dataRoot}`, script, [dataRoot]);
  if (out.trim() === '') return undefined;
  const [path = '', identity = '', foreignFile = '', mounted, spare] = out.split('\n');
  const clusterId = parseFields(identity)['cluster_id'];
  return {
    path,
    clusterId,
    foreignFile,
    isMountPoint: mounted === 'mounted',
    spareKiB: Number(spare),
  };
}

function requireMovable(node: string, data: OldData, clusterId: unknown): void {
  if (typeof data.clusterId === 'string' && data.clusterId !== clusterId)
    throw new Refusal(
      `refused: ${node} holds the data of cluster ${data.clusterId}, perhaps its last copy`,
      {
        hint: `the other nodes are cluster ${clusterId}; if that is yours, as the manifest of a backup shows, add --other-cluster`,
      },
    );
  if (data.foreignFile !== '')
    throw new Refusal(`refused: on ${node}, ${data.foreignFile}`, {
      hint: 'ask the owner to move their files out of the data directory',
    });
  if (data.isMountPoint || !(data.spareKiB >= leastSpareKiB))
    throw new Refusal(`refused: ${data.path} on ${node} cannot be kept beside the new data`, {
      hint: data.isMountPoint
        ? 'it is a mount point; replace the node instead'
        : 'grow the volume, or replace the node',
    });
}

async function moveAside(host: Host, path: string, kept: string): Promise<void> {
  await remoteOn(host.node, host.environment).runOrThrow(
    'sudo systemctl stop engram',
    'did not stop',
  );
  const script = 'mv -T "$1" "$2"; install -d -o engram -g engram -m 700 "$1"';
  await runAsRoot(host, `move ${path} aside`, script, [path, kept]);
}
