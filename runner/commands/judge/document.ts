// What `runbook judge` has found, in the form that `--json` prints. Pure.
import type { DecisionRow } from '../../model/decision.ts';
import type { Plan } from '../../model/plan.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { DiffLine } from '../../model/verdict.ts';
import { coverNeeds } from '../../record/choose.ts';
import { digestChecks } from '../../record/digests.ts';
import type { Judgment, OpenDoubt } from '../../record/judge.ts';
import { locateRow } from '../../record/replay.ts';

export interface JudgeDocument {
  readonly schema: 1;
  /** The recorded runs that no edit concerns. */
  readonly unchanged: number;
  /** Those that were judged again with the edited pages, and hold. */
  readonly upheld: number;
  /** Those that no longer stand for their page. Other runs may have proved all that they had. */
  readonly outdated: number;
  readonly contradictions: readonly Contradiction[];
  /** The rows of edited tables that no recorded output matches, so that a mistake in one would not show. */
  readonly unjudgedRows: readonly { readonly file: string; readonly line: number }[];
  /** Few and cheap runs that would end every doubt. */
  readonly mustRun: readonly { readonly run: string; readonly reasons: readonly Reason[] }[];
}

interface Reason {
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

export function describeJudgment(
  { runs, open }: Judgment,
  costOf: (plan: Plan) => number,
): JudgeDocument {
  const standing = runs.filter(({ doubts }) => doubts.length === 0);
  const upheld = standing.filter(({ isEdited }) => isEdited).length;
  const unjudged = open.filter(({ contradiction }) => contradiction === undefined);
  const chosen = coverNeeds(
    unjudged.map(({ plans }) => ({ runs: plans, weight: 1 })),
    costOf,
  );
  return {
    schema: 1,
    unchanged: standing.length - upheld,
    upheld,
    outdated: runs.filter(({ doubts, recorded }) => doubts.length > 0 && recorded).length,
    contradictions: listContradictions(open),
    unjudgedRows: listUnjudgedRows(runs),
    mustRun: chosen.map((plan) => ({
      run: nameRun(plan),
      reasons: unjudged
        .filter(({ plans }) => chosen.find((each) => plans.includes(each)) === plan)
        .map(({ file, span, message }) => ({ file, line: span.line, message })),
    })),
  };
}

/** Returns one for each line, however many runs have met it. */
function listContradictions(open: readonly OpenDoubt[]): readonly Contradiction[] {
  const backed = open.filter(({ contradiction }) => contradiction !== undefined);
  const byLine = Map.groupBy(backed, ({ file, span }) => `${file}:${span.line}`);
  return [...byLine.values()].flatMap((doubts) =>
    doubts.slice(0, 1).map(({ file, span, message, contradiction }) => ({
      file,
      span,
      message,
      diff: contradiction?.diff ?? [],
      runs: [...new Set(doubts.flatMap(({ plans }) => plans.map(nameRun)))],
    })),
  );
}

function listUnjudgedRows(runs: Judgment['runs']): JudgeDocument['unjudgedRows'] {
  const replayed = runs.flatMap(({ path }) => path).filter(({ visit }) => visit !== undefined);
  const name = (file: string, row: DecisionRow): string => {
    const place = locateRow(file, row);
    return `${place.file}:${place.span.line}`;
  };
  const matched = new Set(
    replayed.flatMap(({ file, step, row = -1 }) => {
      const taken = step.decision?.rows[row];
      // A page's own row also proves the shared one that it repeats.
      return taken ? [name(file, taken), `${taken.origin?.file}:${taken.origin?.line}`] : [];
    }),
  );
  const open = replayed
    .filter(({ step, visit }) => visit?.checks !== digestChecks(step))
    .flatMap(({ file, step }) => (step.decision?.rows ?? []).map((row) => ({ file, row })))
    .filter(({ file, row }) => row.when.kind === 'lines' && !matched.has(name(file, row)))
    .map(({ file, row }) => [name(file, row), locateRow(file, row)] as const);
  return [...new Map(open).values()].map(({ file, span }) => ({ file, line: span.line }));
}

function nameRun({ runbook, scenario }: Plan): string {
  return scenario?.file ?? runbook.file;
}
