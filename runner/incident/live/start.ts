// Determines the target and the first step of a guided run, and whether it may start.

import { UserError } from '../../errors.ts';
import { closestWord } from '../../model/closest-word.ts';
import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import type { ResolvedTarget } from '../../project/config/targets.ts';
import { decide } from '../../run/consent.ts';
import type { GuideCommandOptions, GuideRequest } from './guide-request.ts';
import type { Found } from './journal/find.ts';
import { isSameTarget } from './journal/list.ts';
import { type Asking, confirmTarget } from './questions.ts';

export function placeName(
  { options, fixture }: GuideRequest,
  target: ResolvedTarget | undefined,
): string {
  if (target !== undefined) return target.name;
  if (options.fixture !== true) return 'local shell';
  return `fixture ${fixture?.title ?? 'local shell'}`;
}

export function refuseOtherTarget({ path, start }: Found, place: string): void {
  const before = start.target;
  if (isSameTarget(before, place)) return;
  throw new UserError(
    `The journal \`${path}\` is for \`${before}\`, not for \`${place}\``,
    isSameTarget(before, 'local shell')
      ? 'omit `--target`'
      : `to resume it, use \`--target ${before}\``,
  );
}

export function checkFirstStep(steps: readonly Step[], from: string): void {
  const order = steps.map(({ id }) => id);
  if (order.includes(from)) return;
  const closest = closestWord(from, order);
  throw new UserError(
    `Unexpected step \`${from}\` of \`--from\`, expected ${closest === undefined ? 'a step of the page' : `\`${closest}\``}`,
    '`runbook plan PAGE` lists all steps',
  );
}

/** The steps above the start are only passed, which must not depend on the lists of their loops. */
export function withoutLoopsAbove(plan: Plan, steps: readonly Step[], startAt: string): Plan {
  const at = steps.findIndex(({ id }) => id === startAt);
  const scope = steps[at]?.each?.[0]?.scope;
  const above = steps.slice(0, Math.max(0, at)).filter(({ each }) => each?.[0]?.scope !== scope);
  const once = (step: Step): Step => {
    const { each: _, ...rest } = step;
    return above.includes(step) ? rest : step;
  };
  return { ...plan, phases: plan.phases.map((one) => ({ ...one, steps: one.steps.map(once) })) };
}

/** Resolves to whether the name of the target was given. */
export async function consent(
  target: ResolvedTarget,
  how: {
    readonly plan: Plan;
    readonly steps: readonly Step[];
    readonly options: GuideCommandOptions;
    readonly asking: Asking;
  },
): Promise<boolean> {
  const { confirm } = how.options;
  if (confirm === target.name) return true;
  if (confirm !== undefined) {
    throw new UserError(
      `Unexpected \`--confirm ${confirm}\`, expected the name of the target, \`${target.name}\``,
    );
  }
  const needs = how.steps.some((step) => decide(step, how.plan) === 'confirm');
  if (needs) await confirmTarget(target.name, how.asking);
  return needs;
}
