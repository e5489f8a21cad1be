// The scenarios of the last report: how the pages have dealt with each cause. Pure functions.
import { normalize } from 'node:path/posix';
import type { RunbookReport, RunEnd, RunReport } from '../../runner/index.ts';

const endNames = {
  fixed: 'fixed',
  mitigated: 'mitigated',
  'handed-over': 'handed over',
  missed: 'missed',
  harm: 'did harm',
} as const;

export interface Cause {
  readonly title: string;
  /** Undefined for planned work. */
  readonly alert: string | undefined;
  readonly end: (typeof endNames)[RunEnd] | 'not judged';
  /** Whether the scenario accepts that end. */
  readonly hasPassed: boolean;
  /** Of the steps that an operator would take, without the making of the cause. */
  readonly durationMs: number;
  /** The page that the scenario begins with. */
  readonly file: string;
}

/** With `file`, those that begin on that page or have executed one of its steps. */
export function causesOf(report: RunReport | undefined, file?: string): readonly Cause[] {
  const concerns = (run: RunbookReport): boolean =>
    file === undefined ||
    [run, ...run.steps.filter(({ outcome }) => outcome !== 'skip')].some(
      (one) => normalize(one.file) === normalize(file),
    );
  return (report?.runbooks ?? []).filter(concerns).flatMap((run) => {
    if (run.scenario === undefined) return [];
    const own = run.steps.filter(({ phase }) => phase === 'steps');
    const durationMs = own.reduce((sum, step) => sum + step.durationMs, 0);
    const { title, alert } = run.scenario;
    return {
      title,
      alert,
      end: nameEnd(run),
      hasPassed: run.outcome === 'pass',
      durationMs,
      file: run.file,
    };
  });
}

function nameEnd({ end, outcome, scenario, steps }: RunbookReport): Cause['end'] {
  if (end !== undefined) return endNames[end];
  // Reports of older releases have no `end`.
  if (outcome !== 'pass') return outcome === 'fail' ? 'missed' : 'not judged';
  return scenario?.ends === 'escalated' || steps.some(({ byHand }) => byHand)
    ? 'handed over'
    : 'fixed';
}

/** Such as `7 fixed, 2 handed over`. */
export function countEnds(causes: readonly Cause[]): string {
  return [...Object.values(endNames), 'not judged']
    .map((name) => [causes.filter(({ end }) => end === name).length, name])
    .flatMap(([count, name]) => (count === 0 ? [] : `${count} ${name}`))
    .join(', ');
}

/** Such as `4 of 5`; undefined without a cause. */
export function byTheBook(causes: readonly Cause[]): string | undefined {
  if (causes.length === 0) return undefined;
  return `${causes.filter(({ hasPassed }) => hasPassed).length} of ${causes.length}`;
}

/** The conditions of the page's rows that no scenario of the report has reached. */
export function unprovedRows(report: RunReport | undefined, file: string): readonly string[] {
  return (report?.unproved ?? []).flatMap((one) =>
    normalize(one.file) === normalize(file) ? (one.row ?? []) : [],
  );
}
