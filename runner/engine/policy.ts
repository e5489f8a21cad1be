// Holds an unattended live run to its target's policy, so that it stops before its first change and not halfway.
import { UserError } from '../errors.ts';
import type { Plan } from '../model/plan.ts';
import { classOf } from '../model/step-class.ts';
import { describeRefusal, findObjection, findStepAhead, listGuardedSteps } from '../run/consent.ts';
import type { StepGate } from '../run/context.ts';

/** Throws if a step that the run takes in any case may not run. `confirm` gets the confirmations that the policy wants. */
export function refuseByPolicy(plan: Plan, confirm: StepGate | undefined): void {
  for (const { step } of listGuardedSteps([plan])) {
    const objection = findObjection(step, plan, confirm !== undefined);
    if (objection !== undefined) throw new UserError(objection);
  }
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
