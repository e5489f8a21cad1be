// `backup prune`: deletes old snapshots from the nodes' own disks. Their exports stay.
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { clusterClient } from '../../client/cluster-client.ts';
import { readHostSettings, runAsRoot } from '../../client/host-data.ts';
import type { Host } from '../../client/host-file.ts';
import { respectMarks } from '../../client/maintenance/store.ts';
import { connect } from '../../connect/connect.ts';
import { tell, type WorkOptions } from '../../procedures/work.ts';

type Options = WorkOptions & { readonly keepLast: string };

/** The id of a snapshot has its time, so ids sort by age. Other names in the folder are somebody else's. */
const snapshotId = /^snap_[\d_]+$/;

export async function pruneSnapshots(options: Options): Promise<void> {
  if (!/^[1-9]\d*$/.test(options.keepLast))
    throw new Failure(
      'usage',
      `Unexpected --keep-last \`${options.keepLast}\`, expected a number from 1`,
    );
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'Pods have no ssh', {
      hint: 'delete old folders in `snapshots` with `kubectl exec`',
    });
  const nodes = (await connection.serving()).map(({ id }) => id);
  await respectMarks(connection, nodes, options);
  const snapshots = await clusterClient(connection).get<'listSnapshots'>('/backup/snapshots');
  const complete = snapshots
    .filter(({ status }) => status === 'complete')
    .map(({ snapshot_id }) => snapshot_id);
  const [oldestKept = ''] = complete.toSorted().slice(-Number(options.keepLast));
  const removed = new Set<string>();
  for (const node of nodes) {
    const ids = await pruneHost({ node, environment: connection.environment }, oldestKept, options);
    if (ids.length > 0) tell(options, `${node}: ${ids.length} snapshots, up to ${ids.at(-1)}`);
    for (const id of ids) removed.add(id);
  }
  if (options.json) printJson({ removed: [...removed], dry_run: options.dryRun === true });
  else
    print(
      `${options.dryRun ? 'would remove' : 'removed'} ${removed.size} snapshots from the nodes`,
    );
}

/** Returns the snapshots that are older than `oldestKept`. */
async function pruneHost(
  host: Host,
  oldestKept: string,
  { dryRun }: Options,
): Promise<readonly string[]> {
  const { dataRoot, find } = await readHostSettings(host);
  const folder = find('backup.dir') ?? `${dataRoot}/snapshots`;
  const names = await runAsRoot(host, `read ${folder}`, '[ ! -d "$1" ] || ls "$1"', [folder]);
  const ids = names
    .split('\n')
    .filter((name) => snapshotId.test(name) && name < oldestKept)
    .sort();
  if (ids.length > 0 && !dryRun)
    await runAsRoot(host, 'remove the snapshots', 'cd "$1"; shift; rm -r -- "$@"', [
      folder,
      ...ids,
    ]);
  return ids;
}
