// Runs a plan so that only the steps that are marked read-only execute.
import { isTeardown, type Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { classOf, describeClass } from '../model/step-class.ts';
import type { RunbookContext, RunbookResult, StepVeto } from '../run/context.ts';
import { runPlan } from '../run/run-plan.ts';
import type { Diagnosis } from './lead.ts';

export function isReadOnly(step: Step): boolean {
  return classOf(step) === 'read-only' && !step.isByHand;
}

/** It changes nothing, so it takes no lock and has nothing for a journal. */
export function runReadOnly(
  plan: Plan,
  { notice, gate: ask, settle, masker }: Diagnosis,
  context: RunbookContext,
): Promise<RunbookResult> {
  const gate: StepVeto = async (visit) => {
    const { step } = visit;
    await notice?.(visit);
    if (!isReadOnly(step)) return `Step \`${step.id}\` is ${describeClass(step)}, not read-only`;
    return await ask?.(visit);
  };
  const hooks = { gate, settle, masker, keepsOutput: true };
  return runPlan(withHarmlessTeardown(plan), { ...context, ...hooks });
}

/** Takes the changes out of Teardown, because the gate is not asked about its steps. */
function withHarmlessTeardown(plan: Plan): Plan {
  const phases = plan.phases.map((phase) =>
    isTeardown(phase) ? { ...phase, steps: phase.steps.filter(isReadOnly) } : phase,
  );
  return { ...plan, phases: phases.filter(({ steps }) => steps.length > 0) };
}
