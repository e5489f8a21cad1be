// Finds the step with which a page without scenario or fixture would change the host that tests it.
import { onlyReads } from '../../check/changes/only-reads.ts';
import type { Violation } from '../../check/rule.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import { routedSteps } from '../../model/route.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { classOf, describeClass, isChange } from '../../model/step-class.ts';
import type { Library } from '../../plan/library.ts';
import { planRuns } from '../../plan/plan-run.ts';

/** `listPlans` is called only if the page has no change of its own. */
function findChange(page: Runbook, listPlans: () => readonly Plan[]): Violation | undefined {
  const own = allSteps(page).find(mayChangeHost);
  if (own !== undefined) return describeUntested(page, own, page.file);
  for (const { phases, route } of listPlans())
    for (const { file, steps } of [...phases, ...routedSteps(route)]) {
      const step = steps.find(mayChangeHost);
      if (step !== undefined) return describeUntested(page, step, file);
    }
  return undefined;
}

export function checkUntestedPage(
  page: Runbook,
  library: Library | undefined,
): Violation | undefined {
  return findChange(page, () => planRuns(page, undefined, { library }).plans);
}

export function checkUntestedPlan(plan: Plan): Violation | undefined {
  return findChange(plan.runbook, () => [plan]);
}

function mayChangeHost(step: Step): boolean {
  if (step.skipReason !== undefined || step.isByHand === true) return false;
  return isChange(step) || (classOf(step) === 'unclassed' && !onlyReads(step));
}

function describeUntested(page: Runbook, step: Step, file: string): Violation {
  const isOwn = file === page.file;
  const { line, column } = isOwn ? step.span : { line: 1, column: 1 };
  const mark = isChange(step) ? '' : 'mark the step `risk=read-only` if it is, or ';
  return {
    code: 'check/untested',
    span: { line, column, endLine: line, endColumn: column + 3 },
    message: `\`${page.file}\` is untested, so it does not run on this host: it has no scenario or fixture, and step \`${step.id}\`${isOwn ? '' : ` of \`${file}\``} is ${describeClass(step)}`,
    hint: `${mark}add a scenario; if you mean this host, add \`local: true\` below \`runbook:\`, or name a target of the config with \`--target\``,
  };
}
