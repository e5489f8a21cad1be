// Disks for the tests of the order in which nodes start.
import type { Copy, Disk, History } from '../../../ops/client/disks.ts';
import type { DiskSurvey, SurveyedNode } from '../../../ops/procedures/restart/order.ts';

export const voters = ['a', 'b', 'c'];
export const history: History = { cluster: 'c1', epoch: 0, recovery: '' };

/** A log of one epoch, whose last entry is not recorded as committed. */
export function copyTo(sequence: number, more: Partial<Copy> = {}): Copy {
  return {
    group: 'orders',
    voters,
    last: { epoch: 1, sequence },
    commit: { epoch: 1, sequence: sequence - 1 },
    filling: false,
    epochs: [
      { epoch: 0, sequence: 0, began_ms: null },
      { epoch: 1, sequence: 1, began_ms: 100 },
    ],
    ...more,
  };
}

/** A log in which a second epoch begins at `from`. */
export function copyAfterElection(from: number, sequence: number, beganMs = 200): Copy {
  return copyTo(sequence, {
    last: { epoch: 2, sequence },
    commit: { epoch: 2, sequence },
    epochs: [...copyTo(1).epochs, { epoch: 2, sequence: from, began_ms: beganMs }],
  });
}

export function diskWith(copies: readonly Copy[], own = history): Disk {
  const lastWriteMs = Math.max(...copies.map(({ last }) => last.sequence));
  return { kind: 'data', history: own, lastWriteMs, copies };
}

type Content = number | Copy | Disk;

export function nodeWith(
  node: string,
  state: SurveyedNode['state'],
  content: Content,
): SurveyedNode {
  if (typeof content === 'number') return nodeWith(node, state, copyTo(content));
  return { node, state, disk: 'kind' in content ? content : diskWith([content]) };
}

export const running = (node: string, content: Content) => nodeWith(node, 'running', content);
export const stopped = (node: string, content: Content) => nodeWith(node, 'stopped', content);
export const held = (node: string, content: Content) => nodeWith(node, 'held', content);

export const withoutMajority = (...nodes: SurveyedNode[]): DiskSurvey => ({ nodes, led: [] });
export const withMajority = (...nodes: SurveyedNode[]): DiskSurvey => ({
  nodes,
  led: ['_catalog', 'orders'],
});
