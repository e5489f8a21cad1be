// Decides whether an upgrade may begin or continue, and in which order. Pure functions.
import { whyIncompatible } from '../../../cluster/contract/functions.ts';
import { Refusal } from '../../cli/failure.ts';
import { nextTask, type UpgradingNode } from './next-task.ts';
import type { Link } from './releases.ts';

export type Versions = {
  /** The release that the cluster has finalized. */
  readonly current: string;
  /** The releases that its nodes run. */
  readonly running: readonly string[];
};

function compareVersions(left: string, right: string): number {
  return left.localeCompare(right, 'en', { numeric: true });
}

/** Returns the release that an unfinished upgrade is going to. `links`: those of the hosts, and none for pods. */
export function findBegunTarget({ current, running }: Versions, links: readonly Link[]): string {
  const newest = running.toSorted(compareVersions).at(-1) ?? current;
  if (newest === current)
    throw new Refusal(`refused: all nodes run ${current}, and no upgrade is under way`, {
      hint: 'to begin one, name the new release',
    });
  const latest = links.toSorted((left, right) => left.switchedAt - right.switchedAt).at(-1);
  if (latest?.release === current && running.includes(current))
    throw new Refusal(
      `refused: a rollback has begun: ${latest.node} was switched last, back to ${current}`,
      {
        hint: `finish it with \`engram-ops upgrade rollback\`, or name ${newest} to upgrade after all`,
      },
    );
  return newest;
}

export function requireCompatible({ current, running }: Versions, target: string): void {
  if (compareVersions(target, current) < 0)
    throw new Refusal(
      `refused: ${target} is older than the cluster's version, ${current}, so it cannot start`,
      {
        hint: 'a finalized upgrade can only be taken back by restoring a backup into a new cluster',
      },
    );
  for (const version of new Set([current, ...running])) {
    const reason = whyIncompatible(version, target);
    if (reason !== null)
      throw new Refusal(`refused: INCOMPATIBLE: ${reason}`, {
        hint: 'upgrade one release at a time',
      });
  }
}

/** Before an upgrade has begun, a node that is down or drained is somebody else's trouble or work. */
export function requireAllInService(nodes: readonly UpgradingNode[]): void {
  const down = nodes.find(({ state }) => state !== 'alive');
  if (down)
    throw new Refusal(`refused: ${down.id} is down`, {
      hint: 'bring that node back first, with `engram-ops doctor --first`',
    });
  const drained = nodes.find(({ draining }) => draining);
  if (drained)
    throw new Refusal(`refused: ${drained.id} is drained, perhaps for other work`, {
      hint: `ask who drained it; \`engram-ops node undrain ${drained.id}\` ends the drain`,
    });
}

/** Returns a sentence for each node that has work left, in the order in which it will be done. */
export function describeTasks(nodes: readonly UpgradingNode[], target: string): readonly string[] {
  const task = nextTask(nodes, target);
  if (task === null) return [];
  const { node } = task;
  const isDown = task.kind === 'start' || task.kind === 'await';
  const change = isDown ? { state: 'alive', host: null } : { version: target, draining: false };
  const sentences = {
    start: `Start ${node}, which is down`,
    await: `Wait until ${node} is back`,
    release: `End the drain of ${node}, which runs ${target} already`,
    replace: `Drain ${node}, restart it with ${target}, and wait until it has caught up`,
  };
  const after = nodes.map((one) => (one.id === node ? { ...one, ...change } : one));
  return [sentences[task.kind], ...describeTasks(after, target)];
}
