// `node rebuild`: observes the node's host and disk, and carries out the plan.
import { Failure } from '../../../cli/failure.ts';
import { clusterClient } from '../../../client/cluster-client.ts';
import type { Connection } from '../../../client/connection.ts';
import { readDisk } from '../../../client/disks.ts';
import { findCopyScript } from '../../../client/frozen-copy.ts';
import { parseFields, readHostSettings, runAsRoot } from '../../../client/host-data.ts';
import type { Host } from '../../../client/host-file.ts';
import { remoteOn } from '../../../client/ssh.ts';
import { connect } from '../../../connect/connect.ts';
import { areOthersAlive, type Cluster, findMember } from '../../../procedures/cluster.ts';
import {
  awaitAllCopies,
  parseWithin,
  readCluster,
  readSettled,
} from '../../../procedures/cluster-state.ts';
import { runProcedure } from '../../../procedures/frame.ts';
import {
  needsFreshStart,
  type OldData,
  type RebuildHost,
  type RebuildOutcome,
  type RebuildState,
  type RebuildTask,
  rebuildRules,
} from '../../../procedures/nodes/rebuild.ts';
import { restartInTurn } from '../../../procedures/restart/turn.ts';
import type { Access } from '../../../procedures/rules.ts';
import { listStaleKeys } from '../../../procedures/stale-keys.ts';
import { openTerminal, type WorkOptions } from '../../../procedures/terminal.ts';

type Options = WorkOptions & {
  readonly within: string;
  readonly otherCluster?: boolean;
  readonly unsaved?: boolean;
};

export async function rebuildNode(name: string, options: Options): Promise<void> {
  const within = parseWithin(options.within);
  const connection = await connect(options);
  const node = connection.requireNode(name);
  if (connection.statefulSet)
    throw new Failure('usage', `${node} is a pod`, { hint: 'delete its claim, and then the pod' });
  const host = { node, environment: connection.environment };
  const access: Access<RebuildState, RebuildTask, RebuildOutcome> = {
    observe: () => observeRebuild(connection, host),
    act: (task, { during }) => {
      if (task.kind === 'move-aside') return moveAside(host, task.path, task.kept);
      if (task.kind === 'start-empty') return restartInTurn(node, options, during);
      return awaitAllCopies(connection, within);
    },
    measure: async () => ({
      cluster: await readCluster(connection, node),
      disk: await readDisk(connection, node),
    }),
  };
  const rules = rebuildRules({
    node,
    acceptsOtherCluster: options.otherCluster === true,
    acceptsUnsaved: options.unsaved === true,
  });
  await runProcedure({ rules, access }, openTerminal(connection), options);
}

async function observeRebuild(connection: Connection, host: Host): Promise<RebuildState> {
  const { node, environment } = host;
  const { code } = await remoteOn(node, environment).run('systemctl is-active --quiet engram');
  // The others need a moment to notice that the node has stopped, and to elect new primaries.
  const { cluster, orphans } = await readSettled(
    () => readClusterAndOrphans(connection, node),
    (seen) =>
      areOthersAlive(seen.cluster, node) &&
      seen.orphans.length === 0 &&
      (code === 0 || findMember(seen.cluster, node)?.state !== 'alive'),
  );
  const disk = await readDisk(connection, node);
  const found = needsFreshStart({ cluster, disk }, node)
    ? await readHost(host, cluster, code === 0)
    : null;
  return { cluster, disk, orphans, host: found, now: Math.floor(Date.now() / 1_000) };
}

async function readClusterAndOrphans(connection: Connection, node: string) {
  const [cluster, { spaces }] = await Promise.all([
    readCluster(connection, node),
    clusterClient(connection, node).get<'getSpaces'>('/spaces'),
  ]);
  const orphans = spaces.filter(({ primary_node }) => primary_node === null).map(({ id }) => id);
  return { cluster, orphans };
}

async function readHost(
  host: Host,
  { members }: Cluster,
  isRunning: boolean,
): Promise<RebuildHost> {
  const { find, dataRoot } = await readHostSettings(host);
  const member = members.find(({ id, state }) => id !== host.node && state === 'alive');
  // The data directory remembers revoked keys. Without it, only the host's key file keeps them out.
  const [staleKeys, data] = await Promise.all([
    member ? listStaleKeys(host, { ...host, node: member.id }) : [],
    readOldData(host, dataRoot),
  ]);
  return { configuredId: find('cluster.node_id') ?? host.node, isRunning, staleKeys, data };
}

async function readOldData(host: Host, dataRoot: string): Promise<OldData | null> {
  const script = `cd "$1" 2> /dev/null && [ -n "$(ls -A)" ] || exit 0
pwd -P
cat node.json 2> /dev/null | tr -d '\\n'; echo
echo "$(find "$(pwd -P)" -not -user engram -printf '%p belongs to %u' -quit)"
mountpoint -q . && echo mounted || echo
echo $(($(df -k --output=avail . | tail -n 1) - $(du -sk | cut -f 1)))
${findCopyScript}`;
  const out = await runAsRoot(host, `read ${dataRoot}`, script, [dataRoot]);
  if (out.trim() === '') return null;
  const [path = '', identity = '', foreignFile = '', mounted, spare, copy] = out.split('\n');
  const { cluster_id: clusterId } = parseFields(identity);
  return {
    path,
    clusterId: typeof clusterId === 'string' ? clusterId : null,
    foreignFile,
    isMountPoint: mounted === 'mounted',
    spareKiB: Number(spare),
    isSaved: Boolean(copy),
  };
}

async function moveAside(host: Host, path: string, kept: string): Promise<void> {
  await remoteOn(host.node, host.environment).runOrThrow(
    'sudo systemctl stop engram',
    'did not stop',
  );
  const script = 'mv -T "$1" "$2"; install -d -o engram -g engram -m 700 "$1"';
  await runAsRoot(host, `move ${path} aside`, script, [path, kept]);
}
