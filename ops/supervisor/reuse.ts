// Hands an order to the supervisor of idle machines, in place of booting new ones.
import { askToReuse } from '../control.ts';
import { allClusters } from '../state/select.ts';
import type { Order, Ready } from './order.ts';

/** Undefined if no idle machines fit. If this process ends before the cluster is up, the supervisor removes it. */
export async function reuseIdleMachines(
  order: Order,
): Promise<{ readonly folder: string; readonly ready: Ready } | undefined> {
  for (const chosen of allClusters()) {
    if (chosen.record.phase !== 'idle') continue;
    const ready = await askToReuse(chosen, order);
    if (ready !== undefined) return { folder: chosen.folder, ready };
  }
  return undefined;
}
