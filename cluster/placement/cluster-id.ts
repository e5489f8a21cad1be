/** Which cluster a data directory belongs to, by its catalog. */
import { type Entry, entryTypes, type Json } from '../model/entry.ts';
import type { CatalogCommand } from './catalog-state.ts';

/** Its log as the disk gave it back, before anything was applied. */
export type RecoveredCatalog = {
  readonly base: { readonly state: Json };
  readonly entries: readonly Entry[];
  readonly commit: number;
};

/**
 * Null if the catalog knows none, or not for certain: a cluster whose founding was not committed may get another id.
 */
export function clusterIdIn({ base, entries, commit }: RecoveredCatalog): string | null {
  const commands = entries.filter(({ type }) => type === entryTypes.catalogCommand);
  const founding = commands.find((entry) => kindOf(entry) === 'initialize');
  // The commit on disk lags; but no other command is written before the founding is committed.
  const isCommitted =
    founding !== undefined &&
    (founding.sequence <= commit || commands.some((entry) => kindOf(entry) !== 'initialize'));
  const from = isCommitted ? founding.payload : base.state;
  const { clusterId } = (from ?? {}) as { readonly clusterId?: unknown };
  return typeof clusterId === 'string' ? clusterId : null;
}

function kindOf({ payload }: Entry): string | undefined {
  return (payload as CatalogCommand | null)?.kind;
}
