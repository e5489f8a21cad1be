// A proof that no run can give must not look as if it had passed.

import { UserError } from '../../errors.ts';
import type { Proof } from '../../model/audit.ts';
import type { Plan } from '../../model/plan.ts';

export function refuseIdleProofs(proofs: readonly Proof[], plans: readonly Plan[]): void {
  if (plans.length === 0) return;
  if (!plans.some(({ scenario }) => scenario))
    throw new UserError(
      '`--prove` works only in scenarios, and none is selected',
      'name a scenario, and no target',
    );
  if (
    proofs.includes('reboot') &&
    !plans.some(({ phases }) => phases.some(({ part }) => part === 'reboot'))
  )
    throw new UserError(
      '`--prove reboot` needs a fixture with a section `Reboot`',
      'see `runbook explain audit`',
    );
}
