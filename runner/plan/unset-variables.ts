// Variables that a live run needs from steps that it leaves out. Such a variable would be empty, or worse, have whatever
// value the caller's shell exports.
import type { Plan } from '../model/plan.ts';
import { routedSteps } from '../model/route.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { classOf, isChange } from '../model/step-class.ts';
import { namesSetBy, variablesUsedBy } from '../model/step-variables.ts';
import type { PlanProblem } from './parameters.ts';

/** Each variable that the page sets, with the first step that does. */
export function settersOf({ sections }: Runbook): ReadonlyMap<string, Step> {
  const steps = sections.flatMap(({ role, steps: own }) => (role === 'teardown' ? [] : own));
  return new Map(
    steps.flatMap((step) => namesSetBy(step).map((name) => [name, step] as const)).reverse(),
  );
}

export function unsetVariables(plan: Plan): readonly PlanProblem[] {
  if (plan.isLive !== true) return [];
  const { runbook, parameters, target } = plan;
  const steps = plan.phases.flatMap((phase) => (phase.kind === 'steps' ? phase.steps : []));
  const running = steps.filter(({ skipReason }) => skipReason === undefined);
  const known = new Set([
    ...(runbook.runbook?.parameters ?? []).map(({ name }) => name),
    ...Object.keys({ ...parameters, ...target?.env }),
    ...[...steps, ...routedSteps(plan.route).flatMap((part) => part.steps)].flatMap(namesSetBy),
  ]);
  const setters = settersOf(runbook);
  const problems: PlanProblem[] = [];
  for (const step of running.filter((each) => classOf(each) !== 'read-only')) {
    for (const { name, hasFallback } of variablesUsedBy(step)) {
      const setter = setters.get(name);
      if (setter === undefined || known.has(name) || (hasFallback && !isChange(step))) continue;
      known.add(name);
      problems.push({
        parameter: name,
        message: `Step \`${step.id}\` of \`${runbook.file}\` needs \`${name}\` from step \`${setter.id}\`, which is not part of this run`,
        hint: `set it with \`--param ${name}=VALUE\``,
      });
    }
  }
  return problems;
}
