// `backup choose`: what a restore by hand needs to know. It only reads, over ssh, so the nodes may be stopped.
import { readMoment } from '../../checks/recovery.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { parseHosts } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import {
  describeReach,
  listFindings,
  requireLogs,
  requireSnapshot,
} from '../../procedures/backup/choice.ts';
import { chooseReader, requireHosts, requireLeftOut } from '../../procedures/backup/nodes.ts';
import { chooseEpoch, isRestored, requireAllNodes } from '../../procedures/backup/restore.ts';
import { formatMoment } from '../../procedures/backup/state.ts';
import { carryMs } from '../../procedures/snapshot/on-node.ts';
import { note } from '../../procedures/terminal.ts';
import { askBackups } from './ask-engram.ts';
import { observeHosts, runEngramOnHosts } from './hosts.ts';

type Options = ConnectOptions & {
  readonly source: string;
  readonly targetTime?: string;
  readonly without?: string;
};

export async function chooseBackup(options: Options): Promise<void> {
  const target = readMoment(options.targetTime, '--target-time');
  const targetMs = target === undefined ? undefined : Math.round(target * 1_000);
  const without = parseHosts(options.without, '--without');
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'Pods have no ssh', { hint: 'run `engram backup check` in a pod' });
  const seen = await observeHosts(connection, without);
  const { source } = options;
  const request = {
    source,
    without,
    clusterId: connection.clusterId,
    targetMs: targetMs ?? seen.nowMs,
  };
  requireHosts(request, seen);
  const reader = chooseReader(seen.hosts);
  const clusterId = connection.clusterId ?? reader?.clusterId;
  const question = { source, targetMs, clusterId };
  const backup =
    reader && (await askBackups(runEngramOnHosts(connection, carryMs), reader.node, question));
  const chosen = requireSnapshot(source, backup);
  // By hand, the nodes are stopped and their logs are archived only after this choice.
  requireLeftOut(request, { ...seen, runningLeftOut: [] }, chosen.nodes);
  requireAllNodes(request, seen, chosen);
  if (backup && !chosen.isPresent) requireLogs(request, backup);
  for (const line of backup ? listFindings(backup) : []) note(line);
  if (chosen.problem) note(`until more of the logs is archived, ${describeReach(chosen)}`);
  const { snapshot, cutMs, clusterId: cluster = null } = chosen;
  const nodes = seen.hosts.map(({ node }) => node);
  const epoch = chooseEpoch(request, seen.hosts, backup);
  const restored = isRestored(request, seen.hosts);
  if (options.json) {
    const about = { snapshot_id: snapshot, timestamp: cutMs / 1_000, cluster_id: cluster };
    return printJson({ ...about, nodes, epoch, restored });
  }
  print(`cluster ${cluster ?? 'unknown'}, snapshot of ${formatMoment(cutMs)}`);
  print(
    `${restored ? 'already restored' : 'restore'} from ${snapshot} with epoch ${epoch}: ${nodes.join(' ')}`,
  );
}
