/** Tells the exports of one cluster from those of others in the same location. Pure. */
import type { FoundExport } from './exported.ts';

export function listClusterIds(found: readonly FoundExport[]): readonly string[] {
  return [...new Set(found.flatMap(({ manifest }) => manifest.snapshot.cluster_id ?? []))].sort();
}

/**
 * Null if no cluster is wanted, and several are there. An export that names no cluster counts only where no other
 * cluster is in sight.
 */
export function selectCluster(
  found: readonly FoundExport[],
  wanted: string | null,
): readonly FoundExport[] | null {
  const ids = listClusterIds(found);
  if (ids.every((id) => id === (wanted ?? ids[0]))) return found;
  return wanted === null
    ? null
    : found.filter(({ manifest }) => manifest.snapshot.cluster_id === wanted);
}
