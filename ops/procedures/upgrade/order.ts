// In which order the nodes are upgraded, and what is done about those that are out of service. Pure.
import { Refusal } from '../../cli/failure.ts';
import type { UpgradingNode } from './state.ts';
import type { UpgradeTask } from './tasks.ts';

/**
 * A node that is drained already comes first, because no other may stop until it is back. Then the node with the fewest
 * primaries follows, and the coordinator is the last, to move these roles as rarely as possible.
 */
export function sortForUpgrade(nodes: readonly UpgradingNode[]): readonly UpgradingNode[] {
  return nodes.toSorted(
    (left, right) =>
      Number(right.isDrained) - Number(left.isDrained) ||
      Number(left.isCoordinator) - Number(right.isCoordinator) ||
      left.primaries - right.primaries ||
      (left.id < right.id ? -1 : 1),
  );
}

/** Whether the process has ended, and systemd is not about to restart it. */
export function hasEnded({ host }: UpgradingNode): boolean {
  return host?.service === 'failed' || host?.service === 'inactive';
}

/** For a node that is down in the middle of an upgrade. Kubernetes and systemd may be starting it already. */
export function planReturn(node: UpgradingNode): UpgradeTask {
  const { id, state, isDrained, host } = node;
  if (!hasEnded(node)) return { kind: 'await', node: id, what: `Wait until ${id} is back` };
  // After a graceful exit, only a drained node was stopped for an upgrade.
  if (state === 'left' && host?.service !== 'failed' && !isDrained)
    throw new Refusal(`refused: ${id} was stopped cleanly but not drained, so not for an upgrade`, {
      hint: `if no other operator is working on it, run \`engram-ops node restart ${id}\``,
    });
  return { kind: 'start', node: id, what: `Start ${id}, which is down, with ${host?.release}` };
}
