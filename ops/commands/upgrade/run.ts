// `upgrade run`: a complete rolling upgrade, node by node, up to the decision to finalize it.
import { findRelease, whyIncompatible } from '../../../cluster/contract/functions.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure, Refusal } from '../../cli/failure.ts';
import { dim, print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { type DuringOption, respectMarks } from '../../client/maintenance/store.ts';
import { get, post } from '../../client/node-api.ts';
import { answering, type Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';
import { PodUpgradeActions } from './pods.ts';
import { runUpgrade, type UpgradeEvent } from './roll.ts';
import { LiveUpgradeActions } from './steps.ts';

export type UpgradeRunOptions = ConnectOptions &
  DuringOption & {
    readonly to: string;
    readonly within: string;
    readonly finalize?: boolean;
  };

/** Minutes that an operator should plan per node, including the pause after it. */
const minutesPerNode = 6;

export async function upgradeRun(options: UpgradeRunOptions): Promise<number> {
  const target = options.to.replace(/^v/, '');
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  if (findRelease(target) === null)
    throw new Failure('usage', `Unexpected --to \`${options.to}\`, expected a known release`);
  const onEvent = (event: UpgradeEvent): void => {
    if (!options.json) print(sentenceOf(event, target));
  };
  const connection = await connect(options);
  const targets = await connection.targets();
  const { environment, statefulSet } = connection;
  // Pods come back at other addresses.
  const current = async () => (await statefulSet?.targets()) ?? targets;
  await requireCompatible(targets, target);
  const requireUnmarked = (nodes: readonly string[]) => respectMarks(connection, nodes, options);
  const needs = { requireUnmarked, targets: current, environment, target, within };
  const steps = statefulSet
    ? new PodUpgradeActions(needs, statefulSet)
    : new LiveUpgradeActions(needs);
  const { replaced, started } = await runUpgrade(steps, target, onEvent).catch((error: unknown) => {
    throw error instanceof Failure && !(error instanceof Refusal) ? withWayOn(error) : error;
  });
  const finalized = options.finalize === true && (await finalize(await current()));
  if (options.json) printJson({ target, started, replaced, finalized });
  else print(conclusion(replaced, target, finalized));
  return 0;
}

async function requireCompatible(targets: readonly Target[], target: string): Promise<void> {
  const { url } = await answering(targets);
  const { cluster_version: current, nodes } = await get(url, '/api/v1/cluster/upgrade/status');
  if (current === null) throw new Failure('check-failed', 'The cluster is not initialized');
  for (const version of new Set([current, ...nodes.map((node) => node.version ?? current)])) {
    const reason = whyIncompatible(version, target);
    if (reason !== null) throw new Failure('check-failed', `INCOMPATIBLE: ${reason}`);
  }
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
      return `${event.node}  ${dim(`${event.left} left, about ${event.left * minutesPerNode} min`)}`;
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
