// The changes that an audit has seen, as a short diff.
import type { AuditedChange } from './audit.ts';

const mostObjects = 24;
const order: readonly AuditedChange['kind'][] = ['harm', 'declared', 'reversal', 'own'];

/** The gravest first. The last entry counts those that are left out. */
export function shortenChanges(changes: readonly AuditedChange[]): readonly AuditedChange[] {
  const sorted = order.flatMap((wanted) => changes.filter(({ kind }) => kind === wanted));
  const rest = sorted.slice(mostObjects);
  const host = [...new Set(rest.map((each) => each.host))].join(', ');
  return [
    ...sorted.slice(0, mostObjects),
    ...rest
      .slice(0, 1)
      .map(({ kind }) => ({ host, object: `${rest.length} more`, kind, diff: [] })),
  ];
}

/** Hosts with the same change share its lines. */
export function describeChanges(changes: readonly AuditedChange[]): readonly string[] {
  const groups = Map.groupBy(changes, ({ object, diff }) => JSON.stringify([object, diff]));
  return [...groups.values()].flatMap((same) => [
    `${same[0]?.object} on ${[...new Set(same.map(({ host }) => host))].join(', ')}`,
    ...(same[0]?.diff ?? []).map((line) => `  ${line}`),
  ]);
}
