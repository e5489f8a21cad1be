// The steps and rows of pages with scenarios or decisions that no run has reached.
import { describeWhen } from '../model/decision.ts';
import type { Plan } from '../model/plan.ts';
import type { RunbookReport, Unproved } from '../model/report.ts';
import { routedSteps } from '../model/route.ts';
import { rollbackSteps } from '../model/run-order.ts';
import type { Step } from '../model/runbook.ts';

/** Everything that the plans could reach. A live run proves nothing. */
export function toProve(plans: readonly Plan[]): readonly Unproved[] {
  const parts = plans
    .filter(({ isLive, scenario, route }) => !isLive && (scenario ?? route) !== undefined)
    .flatMap(({ phases, route, runbook }) => [
      ...phases.filter(({ kind }) => kind === 'steps'),
      { file: runbook.file, steps: rollbackSteps(runbook) },
      ...routedSteps(route),
    ]);
  const steps = new Map<Step, string>(
    parts.flatMap(({ file, steps: own }) => own.map((step) => [step, file] as const)),
  );
  return [...steps].flatMap(([{ id, span, decision }, file]) => [
    { file, step: id, line: span.line },
    ...(decision?.rows ?? []).map((row) => ({
      file,
      step: id,
      line: row.span.line,
      row: describeWhen(row),
    })),
  ]);
}

/** Each once, by file and line. Only a run that has passed proves something. */
export function unproved(
  candidates: readonly Unproved[],
  runbooks: readonly RunbookReport[],
): readonly Unproved[] {
  const reached = new Set(
    runbooks
      .filter(({ outcome }) => outcome === 'pass' || outcome === 'skip')
      .flatMap(({ steps }) => steps.filter(({ outcome }) => outcome === 'pass'))
      .flatMap(({ file, line, row }) => [line, row?.line ?? line].map((at) => `${file}:${at}`)),
  );
  const open = new Map(candidates.map((each) => [`${each.file}:${each.line}`, each]));
  return [...open]
    .flatMap(([place, each]) => (reached.has(place) ? [] : [each]))
    .toSorted((a, b) => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1));
}
