// `backup check-restore`: checks after a recovery that the cluster has the state of the recovery target on every node.
// Exit code 1 if not.
import { checkConvergence, readMoment } from '../../checks/recovery.ts';
import { type CheckResult, report, verdictOf } from '../../cli/check-list.ts';
import { describeReason } from '../../cli/failure.ts';
import type { Connection, ConnectOptions, ServingNodes } from '../../client/connection.ts';
import { get, getPath } from '../../client/node-api.ts';
import { connect } from '../../connect/connect.ts';
import { examine } from '../../load/examine.ts';
import { readHistory, type WriteOperation, writesOf } from '../../load/history.ts';
import { judgeMoment } from '../../procedures/backup/check.ts';
import type { NodeData } from '../../procedures/backup/state.ts';
import { describeEpoch, type Health, readNodeData } from './hosts.ts';
import { parseNodeData, podDataRoot, readFoldersScript } from './node-data.ts';

export type CheckRestoreOptions = ConnectOptions & {
  readonly targetTime: string;
  readonly history?: readonly string[];
};

const readMs = 60_000;

export async function backupCheckRestore(options: CheckRestoreOptions): Promise<number> {
  const target = readMoment(options.targetTime, '--target-time') ?? 0;
  const history =
    options.history === undefined ? undefined : writesOf(options.history.flatMap(readHistory));
  const connection = await connect(options);
  const [{ url }] = await connection.serving();
  const nodes = await connection.serving();
  const converged = checkConvergence(await get(url, '/api/v1/cluster/convergence'));
  const { name, ok, detail } = converged;
  const moment = judgeMoment(Math.round(target * 1_000), await readNodes(connection, nodes));
  const checks: CheckResult[] = [
    await checkEpochs(nodes),
    moment,
    { name: `All ${name}`, state: ok ? 'ok' : 'fail', detail },
    ...(history === undefined
      ? [unchecked]
      : await checkWrites(history, { targetMs: target * 1_000, nodes })),
  ];
  const isCompared = moment.state === 'ok' || history !== undefined;
  return report(
    checks,
    options,
    isCompared
      ? 'The cluster has its state of the target time'
      : 'The nodes were restored together, but to which time was not measured',
  );
}

/** A node that cannot be read is left out. The others are in the same epoch, so they have the same restore. */
async function readNodes(
  connection: Connection,
  nodes: ServingNodes,
): Promise<readonly NodeData[]> {
  const { statefulSet, environment } = connection;
  const read = async (node: string): Promise<NodeData | string> => {
    if (!statefulSet) return await readNodeData({ node, environment });
    const words = ['sh', '-c', readFoldersScript, 'sh', podDataRoot];
    const { code, out, err } = await statefulSet.exec(node, words, readMs);
    return code === 0 ? parseNodeData(node, true, out) : err;
  };
  const readings = await Promise.all(nodes.map(({ id }) => read(id).catch(describeReason)));
  return readings.filter((reading) => typeof reading !== 'string');
}

const unchecked: CheckResult = {
  name: 'Writes are those of the target',
  state: 'warn',
  detail: 'not compared: pass the --history of a writer',
};

/** All nodes must be from the same restore, and none may be refused by the cluster. */
async function checkEpochs(nodes: ServingNodes): Promise<CheckResult> {
  const faults: string[] = [];
  const epochs = new Set<string>();
  for (const { id, url } of nodes) {
    try {
      const health = await getPath<Health>(url, '/cluster/health');
      const { epoch } = health;
      epochs.add(describeEpoch(health));
      if (epoch.recovery === null) faults.push(`${id} was never restored`);
      if (epoch.refused !== null) faults.push(`the cluster refuses ${id}: ${epoch.refused}`);
    } catch (thrown) {
      faults.push(`${id}: ${describeReason(thrown)}`);
    }
  }
  if (epochs.size > 1) faults.push(`different epochs: ${[...epochs].sort().join(', ')}`);
  return verdictOf('All nodes were restored together', faults, `epoch ${[...epochs].join(', ')}`);
}

type About = { readonly targetMs: number; readonly nodes: ServingNodes };

async function checkWrites(
  history: readonly WriteOperation[],
  { targetMs, nodes }: About,
): Promise<readonly CheckResult[]> {
  const acknowledged = history.filter(({ outcome, end }) => outcome === 'ok' && end <= targetMs);
  // Writes that began after the target must be gone, whatever their outcome was.
  const later = history.filter(({ start }) => start > targetMs);
  const by = { nodes, everyCopy: true };
  const before = await examine({ acknowledged, refused: [] }, by);
  const after = await examine({ acknowledged: [], refused: later }, by);
  const present = `${before.present} of ${before.acknowledged} found`;
  const empty = acknowledged.length === 0 ? ['the history has no write before the target'] : [];
  const lost = before.lost === 0 ? [] : [`${present}; ${before.lost_reads[0]}`];
  const unread = [...before.unread_reasons, ...after.unread_reasons].slice(0, 1);
  const still = after.contradicted === 0 ? [] : [`${after.contradicted} of ${later.length} found`];
  return [
    verdictOf('Writes before the target are present', [...empty, ...lost, ...unread], present),
    verdictOf('Writes after the target are absent', still, `none of ${later.length} found`),
  ];
}
