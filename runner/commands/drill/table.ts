/** The result of all drills as a table for people. */
import type { DrillResult } from '../../cli/drill-results.ts';
import { safeLine } from '../../report/safe-lines.ts';

export function resultTable(results: readonly DrillResult[]): string {
  const rows = [
    ['ALERT', 'RECEIVER', 'AFTER', 'SERVED AFTER', 'RESOLVED AFTER', 'RESULT'],
    ...results.map((result) => [
      result.alert,
      result.receiver ?? '-',
      seconds(result.deliveredMs) + (result.isBackfilled ? ' (backfilled)' : ''),
      result.servedMs === 0 ? 'no outage' : seconds(result.servedMs ?? null),
      result.endsWithinSeconds === undefined
        ? seconds(result.resolvedMs)
        : `fix + ${result.endsWithinSeconds / 60} min (computed)`,
      result.problems.length === 0 ? 'passed' : result.problems.join('; '),
    ]),
  ];
  const widths = rows[0]?.map((_, column) =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)),
  );
  return rows
    .map((row) =>
      row
        .map((cell, column) => safeLine(cell).padEnd(widths?.[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

function seconds(ms: number | null): string {
  return ms === null ? '-' : `${Math.round(ms / 1_000)} s`;
}
