// `backup check`: whether a recent backup of this cluster can be restored. Only reads.
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { quoteWord } from '../../cli/shell-quote.ts';
import { clusterClient } from '../../client/cluster-client.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { runOnHost } from '../../client/host-file.ts';
import { engramWord } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import { listOwnExports } from './exports.ts';

type Options = ConnectOptions & { readonly source: string; readonly maxAge: string };

export async function checkBackupAge(options: Options): Promise<number> {
  const limitMs = parseDuration(options.maxAge, '--max-age');
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'Pods have no ssh', { hint: 'run `engram backup list` in a pod' });
  const serving = await connection.serving();
  const reader = { node: serving[0].id, environment: connection.environment };
  const run = (words: readonly string[]) =>
    runOnHost(reader, `sudo -n ${engramWord} backup ${words.map(quoteWord).join(' ')}`);
  const { cluster_id } = await clusterClient(connection).get<'getMembers'>('/members');
  const cluster = { clusterId: cluster_id ?? undefined, nodes: serving.map(({ id }) => id) };
  const { rows } = await listOwnExports(run, options.source, cluster);
  const newest = rows.find(
    ({ restorable, missing_nodes }) => restorable && missing_nodes.length === 0,
  );
  const ageMs = newest && Date.now() - newest.timestamp * 1_000;
  const passed = ageMs !== undefined && ageMs < limitMs;
  if (options.json)
    printJson({
      passed,
      snapshot_id: newest?.snapshot_id ?? null,
      timestamp: newest?.timestamp ?? null,
    });
  else {
    print(
      newest
        ? `The newest whole backup is ${newest.snapshot_id}, ${Math.floor((ageMs ?? 0) / 3_600_000)} h old`
        : `${options.source} has no whole backup of this cluster`,
    );
    print(passed ? 'The backup is recent enough' : 'A backup is overdue');
  }
  return passed ? 0 : 1;
}
