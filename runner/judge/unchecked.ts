// Recognizes a check that says that it could not look. Such a check has neither passed nor failed.
import type { Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import type { Verdict } from '../model/verdict.ts';
import { renderLines } from './matchers/shown-lines.ts';
import { decode } from './printable.ts';

/** Undefined unless the step has ended with its `unchecked=` code. The last line that it printed is the reason. */
export function judgeUnchecked(
  { uncheckedCode }: Step,
  { ending, stdout, stderr }: Observation,
): Verdict | undefined {
  if (ending.kind !== 'completed' || ending.exitCode !== uncheckedCode) return undefined;
  const lines = [stderr, stdout].flatMap((bytes) => renderLines(decode(bytes)));
  const reason = lines.findLast((line) => line.trim() !== '') ?? 'The check could not look';
  return {
    outcome: 'skip',
    reason,
    isUnchecked: true,
    mismatches: [],
    assertions: 0,
    captured: {},
  };
}
