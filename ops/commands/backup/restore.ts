// `backup restore`: takes the whole cluster back to one moment, or returns it to the data from before that restore.
import { readMoment } from '../../checks/recovery.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { parseHosts } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import { listLeftOut } from '../../procedures/backup/nodes.ts';
import { podRestoreRules, podRevertRules } from '../../procedures/backup/pods.ts';
import { restoreRules } from '../../procedures/backup/restore.ts';
import { revertRules } from '../../procedures/backup/revert.ts';
import type { RestoreRequest } from '../../procedures/backup/state.ts';
import type { Within } from '../../procedures/cluster-state.ts';
import { runProcedure } from '../../procedures/frame.ts';
import { createTerminal, openTerminal, type WorkOptions } from '../../procedures/terminal.ts';
import { accessRestore, accessRevert } from './host-access.ts';
import { accessPods } from './pods/access.ts';
import { podMarks } from './pods/marks.ts';

type Options = WorkOptions & {
  readonly source: string;
  readonly to: string;
  readonly without?: string;
  readonly revert?: boolean;
  readonly within: string;
};

export async function restoreCluster(options: Options): Promise<void> {
  const wanted = {
    source: options.source.replace(/\/$/, ''),
    targetMs: Math.round((readMoment(options.to, '--to') ?? 0) * 1_000),
    written: options.to,
    without: parseHosts(options.without, '--without'),
  };
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const operator = options.cluster ? undefined : process.env['ENGRAM_OPS_POD'];
  if (operator) return await restorePods(operator, wanted, within, options);
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'A restore of pods needs the rights of your own kubectl', {
      hint: 'run it on your own machine, with ENGRAM_OPS_POD set',
    });
  const request = { ...wanted, clusterId: connection.clusterId };
  const terminal = openTerminal(connection);
  if (options.revert) {
    const access = accessRevert(connection, request, within);
    return await runProcedure({ rules: revertRules(request), access }, terminal, options);
  }
  const access = accessRestore(connection, request, within);
  await runProcedure({ rules: restoreRules(request), access }, terminal, options);
}

async function restorePods(
  operator: string,
  wanted: RestoreRequest,
  within: Within,
  options: Options,
): Promise<void> {
  if (listLeftOut(wanted, []).length > 0)
    throw new Failure('usage', 'Every pod gets a new volume, so none has to be left out', {
      hint: 'leave out --without',
    });
  const request = { ...wanted, clusterId: process.env['ENGRAM_CLUSTER_ID'] || undefined };
  const isRevert = options.revert === true;
  const rules = isRevert ? podRevertRules(request) : podRestoreRules(request);
  const access = accessPods({ request, operator, within, isRevert });
  // Pods have no baseline of their hosts.
  const terminal = createTerminal(podMarks, () => Promise.resolve());
  await runProcedure({ rules, access }, terminal, options);
}
