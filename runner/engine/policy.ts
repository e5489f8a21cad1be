// Checks an unattended live run against its target's policy, so that it stops before its first change and not halfway.

import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { findObjection, listGuardedSteps } from '../run/consent.ts';
import type { StepVeto } from '../run/context.ts';

/** Returns a step that the run takes in any case, and may not run. `confirm` gets the confirmations that the policy wants. */
export function findRefusal(
  plan: Plan,
  confirm: StepVeto | undefined,
): { readonly step: Step; readonly reason: string } | undefined {
  for (const { step } of listGuardedSteps([plan])) {
    const reason = findObjection(step, plan, confirm !== undefined);
    if (reason !== undefined) return { step, reason };
  }
  return undefined;
}
