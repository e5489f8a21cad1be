// The steps and rows of pages with scenarios, decisions or tabs that no run has reached.
import type { Masker } from '../mask/masker.ts';
import { maskerOf } from '../mask/plan-masker.ts';
import { describeWhen } from '../model/decision.ts';
import { allSteps } from '../model/outline.ts';
import type { Plan } from '../model/plan.ts';
import type { RunbookReport, Unproved } from '../model/report.ts';
import { routedSteps } from '../model/route.ts';
import { rollbackSteps } from '../model/run-order.ts';
import type { Step } from '../model/runbook.ts';

/** Everything that the plans could reach. A live run proves nothing. `env`: that of the shells, for its secrets. */
export function toProve(
  plans: readonly Plan[],
  env: Readonly<Record<string, string>>,
): readonly Unproved[] {
  const steps = new Map<Step, { readonly file: string; readonly masker: Masker }>();
  for (const plan of plans) {
    const { isLive, scenario, phases, route, runbook } = plan;
    const hasTabs = allSteps(runbook).some(({ each }) => each?.some(({ only }) => only));
    if (isLive || !(scenario || route || hasTabs)) continue;
    const masker = maskerOf(plan, env);
    const parts = [
      ...phases.filter(({ kind }) => kind === 'steps'),
      { file: runbook.file, steps: rollbackSteps(runbook) },
      ...routedSteps(route),
    ];
    for (const { file, steps: own } of parts)
      for (const step of own) steps.set(step, { file, masker });
  }
  return [...steps].flatMap(([{ id, span, decision }, { file, masker }]) => [
    { file, step: id, line: span.line },
    // A row of a shared table is listed there, however many pages use or repeat it.
    ...(decision?.rows ?? [])
      .filter(({ origin }) => origin === undefined)
      .map((row) => ({
        file,
        step: id,
        line: row.span.line,
        row: masker.maskKnown(describeWhen(row)),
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
      .flatMap(({ steps }) => steps)
      .filter(
        ({ outcome, refusal, later }) => later ?? (outcome === 'pass' && refusal === undefined),
      )
      .flatMap(({ file, line, row }) =>
        [{ file, line }, { file, line: row?.line ?? line }, row?.origin ?? []].flat(),
      )
      .map(({ file, line }) => `${file}:${line}`),
  );
  const open = new Map(candidates.map((each) => [`${each.file}:${each.line}`, each]));
  return [...open]
    .flatMap(([place, each]) => (reached.has(place) ? [] : [each]))
    .toSorted((a, b) => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1));
}
