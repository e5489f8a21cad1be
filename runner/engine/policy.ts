// Holds an unattended live run to its target's policy, so that it stops before its first change and not halfway.

import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { classOf } from '../model/step-class.ts';
import { describeRefusal, findObjection, findStepAhead, listGuardedSteps } from '../run/consent.ts';
import type { StepGate } from '../run/context.ts';

/** Returns a step that the run takes in any case, and may not run. `confirm` gets the confirmations that the policy wants. */
export function findRefusal(
  plan: Plan,
  confirm: StepGate | undefined,
): { readonly step: Step; readonly reason: string } | undefined {
  for (const { step } of listGuardedSteps([plan])) {
    const reason = findObjection(step, plan, confirm !== undefined);
    if (reason !== undefined) return { step, reason };
  }
  return undefined;
}

/** Returns a gate that lets no change begin unless the steps that the run may need after it may run too. */
export function lookAhead(confirm: StepGate | undefined): StepGate {
  return async (visit) => {
    const { plan, step } = visit;
    if (classOf(step) === 'read-only' || step.isByHand) return await confirm?.(visit);
    const refused = await findStepAhead(visit, plan, 'refuse');
    if (refused !== undefined) return describeRefusal(refused, plan, step);
    if (confirm !== undefined) return await confirm(visit);
    const unconfirmed = await findStepAhead(visit, plan, 'confirm');
    return unconfirmed && findObjection(unconfirmed, plan, false);
  };
}
