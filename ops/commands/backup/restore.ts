// `backup restore`: takes the whole cluster back to one moment, or returns it to the data from before that restore.
import { readMoment } from '../../checks/recovery.ts';
import { parseDuration } from '../../cli/duration.ts';
import { describeReason, Failure, Refusal } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { quoteWord } from '../../cli/shell-quote.ts';
import type { Connection } from '../../client/connection.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { engramWord, parseHosts, remoteOn, runOverSsh } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import { awaitAllCopies, type Within } from '../../procedures/cluster-state.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  runTasks,
  type Task,
  type WorkOptions,
} from '../../procedures/work.ts';
import { type Choice, chooseSnapshot, findRestoredEpoch } from './choose.ts';
import { listRestoreWords, listSurveyWords } from './engram-words.ts';
import { describeLostWrites } from './lost-writes.ts';
import { type PodRestore, planPodRestore, planPodRevert } from './pods/restore.ts';

type Options = WorkOptions & {
  readonly source: string;
  readonly to: string;
  readonly without?: string;
  readonly revert?: boolean;
  readonly within: string;
};

type Restore = {
  readonly connection: Connection;
  readonly nodes: readonly string[];
  readonly source: string;
  /** In Unix seconds. */
  readonly target: number;
  readonly within: Within;
  /** Some nodes are left out, so the cluster cannot become whole. */
  readonly isPartial: boolean;
};

type RestorePlan = {
  readonly tasks: readonly Task[];
  readonly notes: readonly string[];
};

export async function restoreCluster(options: Options): Promise<void> {
  const target = readMoment(options.to, '--to') ?? 0;
  const moment = new Date(target * 1_000).toISOString();
  if (target * 1_000 > Date.now())
    throw new Refusal(`refused: ${moment} is in the future, beyond all archived logs`, {
      hint: 'check its time zone',
    });
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const without = parseHosts(options.without, '--without');
  const operator = options.cluster ? undefined : process.env['ENGRAM_OPS_POD'];
  const wanted = { source: options.source, target, within, why: `restore to ${target}` };
  const { nodes, tasks, notes, run } = operator
    ? await planForPods({ ...wanted, operator }, without, options)
    : await planForHosts(wanted, without, options);
  if (options.dryRun) {
    const title = options.revert ? 'take back the restore to' : 'restore the cluster to';
    const steps = tasks.map(({ what }) => what);
    return printPlan(options, `${title} ${moment}`, steps, notes);
  }
  await run();
  if (options.json) printJson({ target, nodes, reverted: options.revert === true });
  else if (options.revert) print('The cluster has its data from before the restore');
  else print(`The cluster is restored to ${moment}`);
}

async function planForPods(
  restore: Omit<PodRestore, 'isMarked'>,
  without: readonly string[],
  options: Options,
) {
  if (without.length > 0)
    throw new Failure('usage', 'Every pod gets a new volume, so none has to be left out', {
      hint: 'leave out --without',
    });
  const why = options.during ?? restore.why;
  const own = { ...restore, why, isMarked: why !== restore.why };
  const plan = options.revert ? await planPodRevert(own) : await planPodRestore(own);
  return { ...plan, run: () => runTasks(plan.tasks, options) };
}

async function planForHosts(
  wanted: Omit<PodRestore, 'operator' | 'isMarked'>,
  without: readonly string[],
  options: Options,
) {
  const connection = await connect(options);
  const all = await listNodes(connection);
  const nodes = all.filter((node) => !without.includes(node));
  const work = { why: wanted.why, nodes, replaces: /^restore to /, keepsMarkOnFailure: true };
  await requireUnmarked(connection, work, options);
  const restore = { ...wanted, connection, nodes, isPartial: nodes.length < all.length };
  const plan = options.revert
    ? await planRevert(restore)
    : await planRestore(restore, await chooseSnapshot(connection, { ...restore, without }));
  const run = () => doWork(connection, work, options, () => runTasks(plan.tasks, options));
  return { ...plan, nodes, run };
}

async function planRestore(restore: Restore, { row, epoch, isDone }: Choice): Promise<RestorePlan> {
  const { nodes, source } = restore;
  if (isDone)
    return { tasks: [startNodes(restore)], notes: ['Every node has been restored already'] };
  const words = listRestoreWords(restore, row.snapshot_id, epoch);
  await requireDryRun(restore, words);
  const survey = await runEngram(restore, nodes[0] ?? '', listSurveyWords(restore));
  const lost = describeLostWrites(survey);
  const archive = {
    what: 'Archive the end of the logs, so that you can still choose a later moment',
    // The dry run has shown that the archive is enough for this restore, so a node whose log is damaged does not stop it.
    run: () =>
      onEach(restore, (node) =>
        runEngram(restore, node, ['wal-backup', '--to', `${source}/wal`]).catch(warn),
      ),
  };
  const replace = {
    what: `Restore each node from ${row.snapshot_id} and the logs, as epoch ${epoch}; its present data is kept`,
    run: () => onEach(restore, (node) => runEngram(restore, node, words)),
  };
  return { tasks: [stopNodes(restore), archive, replace, startNodes(restore)], notes: lost };
}

async function planRevert(restore: Restore): Promise<RestorePlan> {
  const epoch = await findRestoredEpoch(restore.connection, restore.nodes, restore.target);
  // The restore was interrupted before it had changed any data, or has been taken back already.
  if (epoch === undefined)
    return { tasks: [startNodes(restore)], notes: ['No node has the data of that restore'] };
  const words = ['restore', '--revert', `${epoch}`];
  await requireDryRun(restore, words);
  const swap = {
    what: 'Put the earlier data directory of each node back; the restored one is kept',
    run: () => onEach(restore, (node) => runEngram(restore, node, words)),
  };
  return {
    tasks: [stopNodes(restore), swap, startNodes(restore)],
    notes: ['Writes since the restore will be lost'],
  };
}

/** No node is stopped for a restore that would fail on any of them. */
async function requireDryRun(restore: Restore, words: readonly string[]): Promise<void> {
  await onEach(restore, async (node) => {
    await runEngram(restore, node, [...words, '--dry-run']).catch((error: unknown) => {
      if (!(error instanceof Failure)) throw error;
      throw new Refusal(`refused: the restore would fail on ${node}`, {
        details: error.details,
        hint: 'a node that is lost, or has joined after the moment, must be switched off and named in --without',
      });
    });
  });
}

function stopNodes(restore: Restore): Task {
  return {
    what: 'Stop all nodes. The outage begins here',
    run: () => controlService(restore, 'stop'),
  };
}

function startNodes(restore: Restore): Task {
  return {
    what: 'Start all nodes, and wait until they serve. The outage ends here',
    run: async () => {
      await controlService(restore, 'start');
      if (!restore.isPartial) await awaitAllCopies(restore.connection, restore.within);
    },
  };
}

function controlService(restore: Restore, verb: 'stop' | 'start'): Promise<void> {
  const { environment } = restore.connection;
  return onEach(restore, (node) =>
    remoteOn(node, environment).runOrThrow(`sudo systemctl ${verb} engram`, `did not ${verb}`),
  );
}

/** Works on all nodes at once, and waits for every one of them before it reports a failure. */
async function onEach({ nodes }: Restore, act: (node: string) => Promise<unknown>): Promise<void> {
  const failed = (await Promise.allSettled(nodes.map(act))).find(
    (result) => result.status === 'rejected',
  );
  if (failed) throw failed.reason;
}

async function runEngram(
  { connection, within }: Restore,
  node: string,
  words: readonly string[],
): Promise<string> {
  const script = `sudo -n ${engramWord} ${words.map(quoteWord).join(' ')}`;
  const { code, out, err } = await runOverSsh(node, script, connection.environment, within.ms);
  if (code === 0) return out;
  throw new Failure('check-failed', `\`engram ${words[0]}\` has failed on ${node}`, {
    details: err.split('\n').filter((line) => line.trim() !== ''),
    hint: 'fix the cause and run the same command again; with --revert, it starts the nodes on their earlier data',
  });
}

function warn(error: unknown): void {
  process.stderr.write(`warning: ${describeReason(error)}\n`);
}
