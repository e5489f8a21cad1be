// Control flow of a rolling upgrade. Access to the cluster is injected.
import { Failure } from '../../cli/failure.ts';
import { logCommand } from '../../client/log-command.ts';
import { nextTask, type UpgradingNode, type WayBack, whyNotNow } from './next-task.ts';

export type UpgradeActions = {
  /** The current state of all nodes. */
  look(): Promise<readonly UpgradingNode[]>;
  /** Starts the service of a node whose process has ended, with the release that its link points to. */
  start(node: string): Promise<void>;
  /** Resolves when other nodes see the node as alive; rejects on timeout. */
  awaitAlive(node: string): Promise<void>;
  /** Resolves when no copy is missing and every member is alive; rejects on timeout. */
  awaitWhole(): Promise<void>;
  /** Resolves when the node is drained and safe to stop. */
  drain(node: string): Promise<void>;
  /** Switches the node to the new release and restarts it. Resolves when other nodes see it with that version. */
  replace(node: string): Promise<void>;
  undrain(node: string): Promise<void>;
};

export type UpgradeEvent =
  /** The node's process had ended. `release`: the release that it starts with, null if unknown. */
  | { readonly kind: 'starts'; readonly node: string; readonly release: string | null }
  /** `awaits`: its service runs, but the other nodes do not see it. */
  | { readonly kind: 'awaits' | 'returned'; readonly node: string }
  | { readonly kind: 'begins'; readonly node: string; readonly left: number }
  | { readonly kind: 'drained' | 'replaced' | 'whole'; readonly node: string };

export type Upgraded = {
  /** Nodes that this call upgraded, in order. */
  readonly replaced: readonly string[];
  /** Nodes that were down and that this call started. */
  readonly started: readonly string[];
};

/**
 * Upgrades all nodes to `target`, one at a time, each only while the cluster is healthy. Nodes that are down are
 * started first. Rejects at the first error. The cluster keeps serving at every point where that can happen, and
 * another call resumes from there.
 */
export async function runUpgrade(
  steps: UpgradeActions,
  target: string,
  onEvent: (event: UpgradeEvent) => void,
): Promise<Upgraded> {
  const replaced: string[] = [];
  const brought = new Set<string>();
  const started: string[] = [];
  for (;;) {
    const nodes = await steps.look();
    const task = nextTask(nodes, target);
    if (task?.kind === 'start' || task?.kind === 'await') {
      if (brought.has(task.node))
        throw new Failure('check-failed', `${task.node} came back, but is missing again`, {
          hint: `see \`${logCommand(task.node, 50)}\`; fix the cause and run the same command again, or roll back`,
        });
      brought.add(task.node);
      if (task.kind === 'start') started.push(task.node);
      await bringBack(steps, task, onEvent);
      continue;
    }
    const obstacle = whyNotNow(nodes);
    if (obstacle !== null) throw new Failure('check-failed', obstacle);
    if (task === null) return { replaced, started };
    const { node } = task;
    if (task.kind === 'replace') {
      if (replaced.includes(node))
        throw new Failure('check-failed', `${node} has the new release, but does not run it`);
      const left = nodes.filter(({ version }) => version !== target).length;
      onEvent({ kind: 'begins', node, left });
      await replace(steps, node, onEvent);
      replaced.push(node);
    }
    await steps.awaitWhole();
    await steps.undrain(node);
    onEvent({ kind: 'whole', node });
  }
}

async function bringBack(
  steps: UpgradeActions,
  task: WayBack,
  onEvent: (event: UpgradeEvent) => void,
): Promise<void> {
  const { node } = task;
  if (task.kind === 'start') {
    onEvent({ kind: 'starts', node, release: task.release });
    await steps.start(node);
  } else onEvent({ kind: 'awaits', node });
  await steps.awaitAlive(node);
  onEvent({ kind: 'returned', node });
}

async function replace(
  steps: UpgradeActions,
  node: string,
  onEvent: (event: UpgradeEvent) => void,
): Promise<void> {
  await steps.awaitWhole();
  await steps.drain(node);
  onEvent({ kind: 'drained', node });
  await steps.replace(node);
  onEvent({ kind: 'replaced', node });
}
