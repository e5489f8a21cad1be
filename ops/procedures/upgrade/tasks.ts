// The tasks from which an upgrade, a rollback and finalizing are planned. Pure.
import { listGaps } from '../cluster.ts';
import type { UpgradingNode, Versions } from './state.ts';

export type UpgradeTask = { readonly what: string } & (
  | { readonly kind: 'await-copies' | 'finalize' }
  | { readonly kind: 'check-image'; readonly nodes: readonly string[] }
  /** `destination` is undefined for a snapshot that stays on the nodes. */
  | { readonly kind: 'snapshot'; readonly destination: string | undefined }
  | { readonly kind: 'start' | 'await' | 'undrain'; readonly node: string }
  /** `awaitsCopies`: every space must have all its copies before the node stops. */
  | {
      readonly kind: 'switch';
      readonly node: string;
      readonly release: string;
      readonly awaitsCopies: boolean;
    }
);

export const awaitCopies: UpgradeTask = {
  kind: 'await-copies',
  what: 'Wait until every space has all its copies',
};

export function planSnapshot(destination: string | undefined): UpgradeTask {
  const where = destination ? `export it to ${destination}` : 'keep it on the nodes';
  return { kind: 'snapshot', destination, what: `Take a snapshot, and ${where}` };
}

export function planFinalizing(release: string): UpgradeTask {
  return { kind: 'finalize', what: `Finalize the upgrade to ${release}. This cannot be undone` };
}

export function planUndrain({ id }: UpgradingNode, release: string): UpgradeTask {
  return { kind: 'undrain', node: id, what: `End the drain of ${id}, which runs ${release}` };
}

/** What leads back to the old release once the upgrade is finalized. */
export function describeWayBack(destination: string | undefined): string {
  return destination
    ? `After finalizing, the only way back is to restore a snapshot from before it, from ${destination}`
    : 'This run exports no snapshot. After finalizing, there is no way back without a backup from before; --destination URL exports one';
}

export function listFaults(
  { cluster }: Versions,
  deviations: readonly string[],
): readonly string[] {
  return [...listGaps(cluster), ...deviations];
}
