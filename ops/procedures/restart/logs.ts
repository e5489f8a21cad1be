// Compares the logs on the nodes' disks, as an election would. The functions are pure.
import type { LogPosition } from '../../../cluster/contract/functions.ts';
import { isMajority } from '../../checks/restart/majority.ts';
import type { Copy, Disk, History } from '../../client/disks.ts';

export type NodeDisk = { readonly node: string; readonly disk: Disk };

export const catalog = '_catalog';

export function nameGroup(group: string): string {
  return group === catalog ? 'the catalog' : `the space ${group}`;
}

export function listCopies({ disk }: NodeDisk): readonly Copy[] {
  return disk.kind === 'data' ? disk.copies : [];
}

export function findCopy(one: NodeDisk, group: string): Copy | undefined {
  return listCopies(one).find((copy) => copy.group === group);
}

export function findHistory({ disk }: NodeDisk): History | undefined {
  return disk.kind === 'data' ? disk.history : undefined;
}

export function isSameHistory(one: History, other: History): boolean {
  return (
    one.cluster === other.cluster && one.epoch === other.epoch && one.recovery === other.recovery
  );
}

/** The newest write first. */
export function byLastWrite(one: NodeDisk, other: NodeDisk): number {
  const timeOf = ({ disk }: NodeDisk) => (disk.kind === 'data' ? (disk.lastWriteMs ?? 0) : 0);
  return timeOf(other) - timeOf(one);
}

/** Whether a log that ends at `one` wins an election against a log that ends at `other`. */
export function isAhead(one: LogPosition, other: LogPosition): boolean {
  return one.epoch === other.epoch ? one.sequence > other.sequence : one.epoch > other.epoch;
}

/** Whether `copy` has the entry that `source` has at this sequence, and so all before it. */
export function holds(copy: Copy, source: Copy, sequence: number): boolean {
  if (copy.last.sequence < sequence) return false;
  const [own, theirs] = [copy, source].map(({ epochs }) =>
    epochs.findLast((start) => start.sequence <= sequence),
  );
  // The entry is inside a checkpoint, which has only committed entries.
  if (own === undefined || theirs === undefined) return true;
  if (own.epoch !== theirs.epoch) return false;
  // Nodes that have forgotten an epoch, because a disk was set back, use its number again.
  return own.began_ms === null || theirs.began_ms === null || own.began_ms === theirs.began_ms;
}

/**
 * Returns those of the nodes that could elect a primary without the entry that `source` has at this sequence, or
 * undefined if there are not enough of them. A node whose disk is unknown is not among them.
 */
export function findMajorityWithout(
  nodes: readonly NodeDisk[],
  source: Copy,
  sequence: number,
): readonly string[] | undefined {
  for (const candidate of nodes) {
    const log = findCopy(candidate, source.group);
    if (log === undefined || log.filling || !log.voters.includes(candidate.node)) continue;
    if (holds(log, source, sequence)) continue;
    const voters = nodes.filter(({ node }) => log.voters.includes(node));
    const filling = voters.filter((one) => isFilling(one, source.group));
    const filled = voters.filter((one) => {
      const copy = findCopy(one, source.group);
      return copy !== undefined && !copy.filling && !isAhead(copy.last, log.last);
    });
    // A copy that is filling only completes a majority of which at least half of all voters are filled.
    const total = log.voters.length;
    if (isMajority(filled.length + filling.length, total) && 2 * filled.length >= total)
      return [...filled, ...filling].map(({ node }) => node).sort();
  }
  return undefined;
}

function isFilling(one: NodeDisk, group: string): boolean {
  return one.disk.kind === 'empty' || findCopy(one, group)?.filling === true;
}
