// What `runbook judge` has found, in the form that `--json` prints. Pure.
import type { Plan } from '../../../model/plan.ts';
import type { SourceSpan } from '../../../model/source.ts';
import type { StaleReason } from '../../../model/stale-reason.ts';
import type { DiffLine } from '../../../model/verdict.ts';
import { holds, type JudgedTest, listReasons } from '../../../results/record/judge.ts';

export interface JudgeDocument {
  readonly schema: 1;
  /** The tests that hold, and that no edit concerns. */
  readonly unchanged: number;
  /** Those that were judged again with the edited pages, and hold. */
  readonly upheld: number;
  /** Those that have a recorded run, and do not hold. */
  readonly outdated: number;
  readonly contradictions: readonly Contradiction[];
  /** The edited rows and steps that no recorded run takes, so that a mistake in one would not show. */
  readonly unjudgedRows: readonly { readonly file: string; readonly line: number }[];
  /** The tests that do not hold, apart from those that contradict a page. */
  readonly mustRun: readonly { readonly run: string; readonly reasons: readonly Reason[] }[];
}

export interface Reason {
  readonly kind: StaleReason['kind'];
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

export interface Contradiction {
  readonly file: string;
  readonly span: SourceSpan;
  readonly message: string;
  readonly diff: readonly DiffLine[];
  /** The runs whose output contradicts the page there. */
  readonly runs: readonly string[];
}

export function describeJudgment(tests: readonly JudgedTest[]): JudgeDocument {
  const holding = tests.filter(holds);
  const upheld = holding.filter(({ runs }) => runs.some(({ isEdited }) => isEdited)).length;
  const open = tests.filter((test) => !holds(test));
  return {
    schema: 1,
    unchanged: holding.length - upheld,
    upheld,
    outdated: open.filter(({ runs }) => runs.length > 0).length,
    contradictions: listContradictions(open),
    unjudgedRows: tests
      .flatMap(({ untested }) => untested)
      .map(({ reason }) => ({ file: reason.file, line: reason.span.line })),
    mustRun: open
      .filter(({ stale }) => !stale.some(({ contradiction }) => contradiction))
      .map((test) => ({
        run: nameRun(test.plan),
        reasons: listReasons(test).map(({ kind, file = nameRun(test.plan), span, message }) => ({
          kind,
          file,
          line: span?.line ?? 1,
          message,
        })),
      })),
  };
}

/** Returns one for each line, however many runs have met it. */
function listContradictions(tests: readonly JudgedTest[]): readonly Contradiction[] {
  const met = tests.flatMap(({ plan, stale }) =>
    stale.flatMap(({ file, span, message, contradiction }) =>
      file && span && contradiction
        ? { file, span, message, ...contradiction, run: nameRun(plan) }
        : [],
    ),
  );
  return [...Map.groupBy(met, ({ file, span }) => `${file}:${span.line}`).values()].flatMap(
    (same) =>
      same.slice(0, 1).map(({ run: _, ...first }) => ({
        ...first,
        runs: [...new Set(same.map(({ run }) => run))],
      })),
  );
}

function nameRun({ runbook, scenario }: Plan): string {
  return scenario?.file ?? runbook.file;
}
