// The control run of a scenario: the same fixture, Cause and Outcome around a page that does nothing.
import { allSteps } from '../../../model/outline.ts';
import type { PhaseKind, Plan, PlannedScenario } from '../../../model/plan.ts';
import { routedSteps } from '../../../model/route.ts';
import type { Runbook } from '../../../model/runbook.ts';
import { classOf } from '../../../model/step-class.ts';
import { parseRunbook } from '../../../parse/parse-runbook.ts';
import type { VacuityControl } from '../../../report/vacuity-schema.ts';

export type ScenarioPlan = Plan & { readonly scenario: PlannedScenario };

/** A run that `--step` has cut short has none. */
export function hasOutcome(plan: Plan): plan is ScenarioPlan {
  const isJudged = plan.phases.some(({ kind, steps }) => kind === 'outcome' && steps.length > 0);
  return plan.scenario !== undefined && isJudged;
}

/** Undefined if the page should change something, so that the Outcome must fail without it. */
export function findExemption({
  scenario: { facts, file },
  phases,
  route,
}: ScenarioPlan): Required<Pick<VacuityControl, 'exemption' | 'reason'>> | undefined {
  if (facts.unchanged !== undefined) return { exemption: 'stated', reason: facts.unchanged };
  if (facts.ends === 'escalated')
    return { exemption: 'escalated', reason: 'The page should stop and escalate' };
  const hasCause = phases.some(
    (phase) => phase.kind === 'cause' && phase.file === file && !phase.part,
  );
  if (facts.alert !== undefined && !hasCause)
    return { exemption: 'false-alarm', reason: 'An alert without a Cause is a false alarm' };
  const own = phases.filter(({ kind }) => kind === 'steps' || kind === 'teardown');
  const onlyReads = [...own, ...routedSteps(route)]
    .flatMap(({ steps }) => steps)
    .every((step) => classOf(step) === 'read-only' && !step.isByHand);
  return onlyReads ? { exemption: 'read-only', reason: 'The page only reads' } : undefined;
}

const before: readonly PhaseKind[] = ['fixture-setup', 'cause'];
const after: readonly PhaseKind[] = ['outcome', 'scenario-teardown', 'fixture-teardown'];

/** None of the page's steps is left, so its verdict outlasts their edits. */
export function planControl({ route: _, ...plan }: ScenarioPlan): ScenarioPlan {
  const { runbook, timeoutMs } = createIdlePage(plan.runbook);
  return {
    ...plan,
    runbook,
    timeoutMs,
    scenario: { ...plan.scenario, standIn: [], facts: { ...plan.scenario.facts, asked: [] } },
    phases: [
      ...plan.phases.filter(({ kind }) => before.includes(kind)),
      { kind: 'steps', file: runbook.file, steps: allSteps(runbook) },
      ...plan.phases.filter(({ kind }) => after.includes(kind)),
    ],
  };
}

const idleText = `---
title: Do nothing
runbook: { risk: low, duration: 1m, timeout: 5m, prerequisites: [], rollback: None. }
---

\`\`\`bash name=do-nothing risk=read-only
true
\`\`\`
`;

/** It keeps the tags, which the fixture may read. */
function createIdlePage({ file, title, runbook }: Runbook): Pick<Plan, 'runbook' | 'timeoutMs'> {
  const { runbook: idle, diagnostics } = parseRunbook({ path: file, text: idleText });
  if (idle.runbook === undefined || diagnostics.length > 0)
    throw new Error('The idle page is not a runbook');
  return {
    runbook: { ...idle, title, runbook: { ...idle.runbook, tags: runbook?.tags ?? [] } },
    timeoutMs: idle.runbook.timeoutMs,
  };
}
