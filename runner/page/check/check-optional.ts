// Applies the rules that a config has turned on. Each has an entry in `optional-codes.ts` and one below.
import type { Diagnostic, Severity } from '../../model/diagnostic.ts';
import type { RequirableKey } from '../../model/review.ts';
import type { Runbook } from '../../model/runbook.ts';
import type { OptionalCode } from './optional-codes.ts';
import { splitLines, type Violation } from './rule.ts';
import { findHiddenState } from './rules/hidden-state.ts';
import { findLongChanges } from './rules/long-change.ts';
import { findMissingUndos } from './rules/missing-undo.ts';
import { findUnclearRows } from './rules/row-wording.ts';
import { placeComments, type ShellCheckComments } from './rules/shellcheck.ts';
import { findUnsetVariables } from './rules/unset-variable.ts';
import { findMissingKeys, findOverdueReview } from './rules/upkeep.ts';
import { applyOwnSilences } from './silences.ts';
import { chooseSeverities, toDiagnostics } from './to-diagnostics.ts';

export interface OptionalSettings {
  readonly rules?: Readonly<Record<string, Severity | 'off'>>;
  readonly maxChangeLines?: number;
  readonly requiredKeys?: readonly RequirableKey[];
  readonly reviewIntervalDays?: number;
}

export function isTurnedOn(code: string, { rules }: OptionalSettings): boolean {
  return (rules?.[code] ?? 'off') !== 'off';
}

interface Context {
  /** Undefined if ShellCheck has not run. */
  readonly comments: ShellCheckComments | undefined;
  /** Variables that the page may get from elsewhere. */
  readonly supplied: ReadonlySet<string>;
  /** In Unix milliseconds. */
  readonly now: number;
}

/** The page must have been loaded, so that the changes of its steps are recognized. */
export function checkOptional(
  runbook: Runbook,
  source: string,
  settings: OptionalSettings,
  { comments, supplied, now }: Context,
): readonly Diagnostic[] {
  const lines = splitLines(source);
  const rules: Record<OptionalCode, (() => Iterable<Violation>) | undefined> = {
    'check/missing-undo': () => findMissingUndos(runbook, lines),
    'check/long-change': () => findLongChanges(runbook, lines, settings.maxChangeLines),
    'check/hidden-state': () => findHiddenState(runbook, lines),
    'check/unset-variable': () => findUnsetVariables(runbook, lines, supplied),
    'check/row-wording': () => findUnclearRows(runbook),
    'check/shellcheck': comments && (() => placeComments(runbook, lines, comments)),
  };
  const findings = Object.entries(rules).flatMap(([code, rule]) =>
    rule && isTurnedOn(code, settings) ? applyOwnSilences([...rule()], lines, code) : [],
  );
  const { requiredKeys = [], reviewIntervalDays: days } = settings;
  const missing = [...findMissingKeys(runbook, lines, requiredKeys)];
  const overdue = days === undefined ? [] : [...findOverdueReview(runbook, lines, days, now)];
  findings.push(
    ...applyOwnSilences(missing, lines, 'check/required-key'),
    ...applyOwnSilences(overdue, lines, 'check/review-overdue'),
  );
  return toDiagnostics(findings, runbook.file, chooseSeverities(runbook, settings.rules));
}
