// `backup check`: whether a recent backup of this cluster can be restored. Only reads.
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { clusterClient } from '../../client/cluster-client.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { connect } from '../../connect/connect.ts';
import { judgeBackup } from '../../procedures/backup/check.ts';
import { chooseReader } from '../../procedures/backup/nodes.ts';
import { carryMs } from '../../procedures/snapshot/on-node.ts';
import { askBackups } from './ask-engram.ts';
import { askHealth, describeEpoch, runEngramOnHosts } from './hosts.ts';

type Options = ConnectOptions & { readonly source: string; readonly maxAge: string };

export async function checkBackupAge(options: Options): Promise<number> {
  const limitMs = parseDuration(options.maxAge, '--max-age');
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'Pods have no ssh', { hint: 'run `engram backup check` in a pod' });
  const { cluster_id } = await clusterClient(connection).get<'getMembers'>('/members');
  const clusterId = cluster_id ?? undefined;
  const reader = chooseReader(
    [...(await askHealth(connection))].map(([node, health]) => ({
      node,
      clusterId,
      epoch: health.epoch.number,
      history: describeEpoch(health),
    })),
  );
  if (reader === undefined)
    throw new Failure('could-not', 'No node says which history the cluster is in', {
      hint: 'run `engram-ops doctor --first`',
    });
  const { source } = options;
  const question = { source, targetMs: undefined, clusterId };
  const answer = await askBackups(runEngramOnHosts(connection, carryMs), reader.node, question);
  const { passed, lines } = judgeBackup(answer, { source, nowMs: Date.now(), limitMs });
  const { chosen } = answer;
  if (options.json)
    printJson({
      passed,
      snapshot_id: chosen?.snapshot ?? null,
      timestamp: chosen ? chosen.cutMs / 1_000 : null,
      findings: lines,
    });
  else print(lines.join('\n'));
  return passed ? 0 : 1;
}
