// The time of a node's syncs. A look can be shorter than one sync of a slow disk, so it is not the only time watched.
import { waitUntil } from '../../../cli/wait.ts';
import type { ApiFacts } from '../facts.ts';
import { type Asking, askSyncTime } from './api.ts';
import { hasRestarted } from './restarted.ts';

/** What a node said, and when it was asked, on a monotonic clock. */
export type Reading = { readonly api: ApiFacts; readonly atMs: number };

/** A node that ends no sync for so long is taken to be idle. */
const watchMs = 1_000;

/**
 * The mean time of the syncs since the look before, or since `now` if that saw another process; null if there was none.
 * Unless it `isPatient`, it asks only once.
 */
export async function watchSyncs(
  asking: Asking,
  now: Reading,
  before: Reading | undefined,
  isPatient: boolean,
): Promise<number | null> {
  if (now.api.health === null) return null;
  const isSame = before?.api.health && !hasRestarted(now.api.health.id, before.api, now.api);
  const { api, atMs } = isSame ? before : now;
  const leftMs = Math.min(atMs + watchMs - performance.now(), asking.left() - watchMs);
  if (isPatient && leftMs <= 0) return null;
  let syncMs: number | null = null;
  const hasSynced = async (): Promise<boolean> => {
    syncMs = await askSyncTime(asking, api);
    return syncMs !== null;
  };
  await waitUntil(hasSynced, { timeoutMs: isPatient ? leftMs : 0, intervalMs: watchMs / 4 });
  return syncMs;
}
