// The control run of a scenario: the same fixture, Cause and Outcome around a page that does nothing.
import { allSteps } from '../../../model/outline.ts';
import type { PhaseKind, Plan, PlannedScenario } from '../../../model/plan.ts';
import { routedSteps } from '../../../model/route.ts';
import type { Runbook } from '../../../model/runbook.ts';
import { controlVariable } from '../../../model/scenario.ts';
import { classOf } from '../../../model/step-class.ts';
import { parseRunbook } from '../../../page/parse/parse-runbook.ts';
import { planRoute } from '../../../plan/route.ts';
import type { VacuityControl } from '../../../results/report/vacuity-schema.ts';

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

const idleSteps = `\`\`\`bash name=do-nothing risk=read-only
true
\`\`\`
`;

export function planControl(plan: ScenarioPlan): ScenarioPlan {
  return replacePage(plan, idleSteps, ['outcome', 'scenario-teardown', 'fixture-teardown']);
}

/**
 * None of the page's steps is left, so the verdict outlasts their edits. `markdown` has the steps that take their
 * place, and `after` the phases that follow them.
 */
export function replacePage(
  { route: _, ...plan }: ScenarioPlan,
  markdown: string,
  after: readonly PhaseKind[],
): ScenarioPlan {
  const { runbook, timeoutMs } = createPage(plan.runbook, markdown);
  const steps = allSteps(runbook);
  const route = planRoute(runbook, steps, undefined);
  const { facts } = plan.scenario;
  return {
    ...plan,
    runbook,
    timeoutMs,
    ...(route && { route }),
    scenario: {
      ...plan.scenario,
      standIn: [],
      facts: { ...facts, asked: [], with: { ...facts.with, [controlVariable]: 'yes' } },
    },
    phases: [
      ...plan.phases.filter(({ kind }) => before.includes(kind)),
      { kind: 'steps', file: runbook.file, steps },
      ...plan.phases.filter(({ kind }) => after.includes(kind)),
    ],
  };
}

const frontMatter = `---
title: Control
runbook: { timeout: 5m }
---
`;

/** It keeps the tags, which the fixture may read. */
function createPage(
  { file, title, runbook }: Runbook,
  markdown: string,
): Pick<Plan, 'runbook' | 'timeoutMs'> {
  const text = `${frontMatter}\n${markdown}`;
  const { runbook: page, diagnostics } = parseRunbook({ path: file, text });
  if (page.runbook === undefined || diagnostics.some(({ severity }) => severity === 'error'))
    throw new Error('The page of a control is not a runbook');
  return {
    runbook: { ...page, title, runbook: { ...page.runbook, tags: runbook?.tags ?? [] } },
    timeoutMs: page.runbook.timeoutMs,
  };
}
