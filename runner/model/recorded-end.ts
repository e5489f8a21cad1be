// Compares the end of a scenario with the one that is on record, so that a page cannot get worse unnoticed.
import type { RunbookReport, RunEnd } from './report.ts';
import { runEnds } from './verdict.ts';

/** The end that a scenario has reached before, and on which hosts. */
export interface RecordedEnd {
  readonly end: RunEnd;
  /** What the fixture captured as `ISOLATION`. Other hosts may lead to another end. */
  readonly hosts: string | undefined;
}

export function isWorseEnd(end: RunEnd, than: RunEnd): boolean {
  return runEnds.indexOf(end) > runEnds.indexOf(than);
}

/** Returns the report as it is if the run has kept its recorded end. */
export function compareWithRecord(
  report: RunbookReport,
  recorded: readonly RecordedEnd[],
): RunbookReport {
  const recordedEnd = recorded.find(({ hosts }) => hosts === report.facts?.['ISOLATION'])?.end;
  if (recordedEnd === undefined) return report;
  const { end, outcome } = report;
  if (end !== undefined && !isWorseEnd(end, recordedEnd)) return report;
  // The report carries the better end into the next record, which would otherwise forget it.
  if (end === undefined || outcome !== 'pass') return { ...report, recordedEnd };
  const reason = `The run ended as \`${end}\`, which is worse than the recorded \`${recordedEnd}\``;
  return { ...report, recordedEnd, outcome: 'fail', reason };
}
