// Marks the sizes that an SQL step prints, because PostgreSQL's `MB` is 1,024 `kB` and that of other tools is 1,000.
import { placeholdersOf } from '../../model/placeholders.ts';
import type { Step } from '../../model/runbook.ts';

export function markSqlSizes(step: Step): void {
  if (step.undo !== undefined) markSqlSizes(step.undo);
  if (step.language !== 'sql') return;
  const rowLines = step.decision?.rows.flatMap(({ when }) =>
    when.kind === 'lines' ? when.lines : [],
  );
  const pieces = [
    ...step.expectations.flatMap(placeholdersOf),
    ...(rowLines ?? []).flatMap((line) => line.pieces),
  ];
  for (const piece of pieces) {
    if (typeof piece !== 'string' && piece.type === 'bytes')
      Object.assign(piece, { isSqlSize: true });
  }
}
