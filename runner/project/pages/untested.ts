// Finds the step with which a page would change the caller's own host, although nobody has allowed that.

import type { Plan } from '../../model/plan.ts';
import { describeClass } from '../../model/step-class.ts';
import type { Violation } from '../../page/check/rule.ts';
import { findRefusedStep, suggestLocal } from '../../run/consent.ts';

/** `plans` are the runs of one page. On a target, its policy decides instead. */
export function checkUntested(plans: readonly Plan[]): Violation | undefined {
  for (const plan of plans) {
    const refused = plan.target === undefined ? findRefusedStep(plan) : undefined;
    if (refused === undefined) continue;
    const { step, file } = refused;
    const isOwn = file === plan.runbook.file;
    const { line, column } = isOwn ? step.span : { line: 1, column: 1 };
    return {
      code: 'check/untested',
      span: { line, column, endLine: line, endColumn: column + 3 },
      message: `\`${plan.runbook.file}\` is untested, so it does not run on this host: it has no scenario or fixture, and step \`${step.id}\`${isOwn ? '' : ` of \`${file}\``} is ${describeClass(step)}`,
      hint: `${suggestLocal(step)}; otherwise add a scenario or a fixture, or pass \`--target\``,
    };
  }
  return undefined;
}
