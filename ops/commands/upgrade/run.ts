// `upgrade run`: a complete rolling upgrade, node by node, up to the decision to finalize it.
import { findRelease } from '../../../cluster/contract/functions.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure, Refusal } from '../../cli/failure.ts';
import { dim, print, printJson } from '../../cli/output.ts';
import { clusterClient, waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { respectMarks } from '../../client/maintenance/store.ts';
import { get, post } from '../../client/node-api.ts';
import { answering, type Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';
import type { Within } from '../../procedures/cluster-state.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  tell,
  type WorkOptions,
} from '../../procedures/work.ts';
import {
  describeTasks,
  findBegunTarget,
  requireAllInService,
  requireCompatible,
  type Versions,
} from './plan.ts';
import { PodUpgradeActions } from './pods.ts';
import { readLink, requireIntact } from './releases.ts';
import { runUpgrade, type UpgradeEvent } from './roll.ts';
import { LiveUpgradeActions } from './steps.ts';

export type UpgradeRunOptions = WorkOptions & {
  readonly to: string;
  readonly within: string;
  readonly finalize?: boolean;
};

type Survey = Versions & {
  readonly nodes: readonly { readonly id: string; readonly version: string | null }[];
};

export async function upgradeRun(options: UpgradeRunOptions): Promise<number> {
  const named = options.to.replace(/^v/, '');
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  if (named !== 'newest' && findRelease(named) === null)
    throw new Failure('usage', `Unexpected --to \`${options.to}\`, expected a known release`);
  const connection = await connect(options);
  const targets = await connection.targets();
  const { environment, statefulSet } = connection;
  // Pods come back at other addresses.
  const current = async () => (await statefulSet?.targets()) ?? targets;
  const survey = await surveyVersions(targets);
  const hosts = statefulSet
    ? []
    : survey.nodes.map(({ id, version }) => ({ node: id, version, environment }));
  const target =
    named === 'newest' ? findBegunTarget(survey, await Promise.all(hosts.map(readLink))) : named;
  requireCompatible(survey, target);
  const work = {
    why: `upgrade to ${target}`,
    nodes: survey.nodes.map(({ id }) => id),
    replaces: /^upgrade by /,
  };
  const isMarked = await requireUnmarked(connection, work, options);
  const isNew = !survey.running.includes(target);
  // The reason of the mark is known only once the run has begun. For a plan, the check above is enough.
  let during: string | undefined;
  const respect = (nodes: readonly string[]) =>
    during === undefined ? Promise.resolve() : respectMarks(connection, nodes, { during });
  const needs = { requireUnmarked: respect, targets: current, environment, target, within };
  const steps = statefulSet
    ? new PodUpgradeActions(needs, statefulSet)
    : new LiveUpgradeActions(needs);
  if (options.dryRun) {
    const nodes = await steps.look();
    if (isNew && !isMarked) requireAllInService(nodes);
    await requireIntact(
      hosts.filter(({ version }) => version !== target),
      target,
    );
    const tasks = describeTasks(nodes, target);
    const plan = isNew ? ['Take a snapshot', ...tasks] : tasks;
    const note =
      tasks.length === 0
        ? `All nodes run ${target} already`
        : 'Every node can go back until you finalize';
    printPlan(options, `upgrade from ${survey.current} to ${target}`, plan, [note]);
    return 0;
  }
  const { replaced, started } = await doWork(connection, work, options, async (reason) => {
    during = reason;
    if (isNew)
      tell(options, `Snapshot before the upgrade: ${await takeSnapshot(connection, within)}`);
    const onEvent = (event: UpgradeEvent): void => tell(options, sentenceOf(event, target));
    return await runUpgrade(steps, target, onEvent);
  }).catch((error: unknown) => {
    throw error instanceof Failure && !(error instanceof Refusal) ? withWayOn(error) : error;
  });
  const finalized = options.finalize === true && (await finalize(await current()));
  if (options.json) printJson({ target, started, replaced, finalized });
  else print(conclusion(replaced, target, finalized));
  return 0;
}

export async function surveyVersions(targets: readonly Target[]): Promise<Survey> {
  const { url } = await answering(targets);
  const { cluster_version: current, nodes } = await get(url, '/api/v1/cluster/upgrade/status');
  if (current === null) throw new Failure('check-failed', 'The cluster is not initialized');
  return { current, nodes, running: nodes.map(({ version }) => version ?? current) };
}

/** After finalizing, this snapshot is the only way back. Returns its id. */
async function takeSnapshot(connection: Connection, within: Within): Promise<string> {
  const client = clusterClient(connection);
  const body = { description: 'before the upgrade' };
  const { snapshot_id: id } = await client.send<'createSnapshot'>('POST', '/backup/snapshot', body);
  let state = 'in_progress';
  const isOver = async (): Promise<boolean> => {
    state = (await client.get<'getSnapshotStatus'>(`/backup/snapshot/${id}/status`)).status;
    return state !== 'in_progress';
  };
  await waitFor(
    isOver,
    within.ms,
    () => `The snapshot ${id} was not complete within ${within.words}`,
  );
  if (state !== 'complete') throw new Failure('check-failed', `The snapshot ${id} has failed`);
  return id;
}

async function finalize(targets: readonly Target[]): Promise<true> {
  await post((await answering(targets)).url, '/api/v1/cluster/finalize-upgrade', {});
  return true;
}

function withWayOn(error: Failure): Failure {
  return new Failure('check-failed', error.message, {
    details: error.details,
    hint:
      error.hint ??
      'no other node was changed; fix the cause and run the same command again: it continues from here',
  });
}

function sentenceOf(event: UpgradeEvent, target: string): string {
  switch (event.kind) {
    case 'starts':
      return `${event.node} is down, starting it with ${event.release ?? 'its current release'}`;
    case 'awaits':
      return `${event.node} is not in the cluster, but its service is running; waiting for it`;
    case 'returned':
      return `${event.node} is back`;
    case 'begins':
      return `${event.node}  ${dim(`${event.left} left`)}`;
    case 'drained':
      return `${event.node} is drained and safe to stop`;
    case 'replaced':
      return `${event.node} is back with ${target}`;
    case 'whole':
      return `${event.node} upgraded, no copy is missing`;
  }
}

function conclusion(replaced: readonly string[], target: string, finalized: boolean): string {
  const done =
    replaced.length === 0
      ? `All nodes run ${target} already`
      : `${replaced.length} nodes upgraded to ${target}`;
  return finalized
    ? `${done}. Finalized: nodes can no longer go back to an older release`
    : `${done}. Not finalized: each node can still go back to the old release. When you are sure, run: engram-ops upgrade finalize`;
}
