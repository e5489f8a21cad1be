// Refuses a run before its first step if any step that it can reach would run a label as code.

import { UserError } from '../../errors.ts';
import { readLabel } from '../../model/parameter.ts';
import type { Plan } from '../../model/plan.ts';
import { alertVariable } from '../../model/scenario.ts';
import { classifyLabel } from '../../page/check/taint/origin.ts';
import { describeInjection, TaintTracker } from '../../page/check/taint/tracker.ts';
import type { ParameterSources } from '../../plan/parameters.ts';
import { listPageSteps, listParameters } from '../../run/values/injection-guard.ts';

/** `untrusted`: those of the given parameters that come from a link or an assistant, not from the operator. */
export function refuseLabelsAsCode(
  plan: Plan,
  { labels = {}, given = {} }: ParameterSources,
  untrusted: readonly string[] = [],
): void {
  const outside = listParameters(plan).flatMap((parameter) => {
    const { name } = parameter;
    const stated = given[name];
    if (stated !== undefined && !untrusted.includes(name)) return [];
    const value = stated ?? readLabel(parameter, labels);
    const origin = value === undefined ? undefined : classifyLabel(parameter, value);
    return value === undefined || origin === undefined ? [] : [{ name, value, origin }];
  });
  if (plan.alertName !== undefined)
    outside.push({ name: alertVariable, value: plan.alertName, origin: 'label' });
  if (outside.length === 0) return;
  const tracker = new TaintTracker();
  for (const [name, value] of Object.entries({ ...plan.target?.env, ...plan.parameters }))
    tracker.set(name, value);
  const main = new Set(plan.phases.flatMap(({ steps }) => steps));
  const starts = new Set(Object.values(plan.route?.courses ?? {}).map(({ steps }) => steps[0]));
  for (const [index, step] of listPageSteps(plan).entries()) {
    // A remedy cannot rely on what another one has done to a value.
    if (index === 0 || (starts.has(step) && !main.has(step)))
      for (const { name, value, origin } of outside) tracker.set(name, value, origin);
    tracker.enterLoops(step);
    const found = tracker.follow(step);
    if (found === undefined) continue;
    const { message, hint } = describeInjection(found, step);
    throw new UserError(message, hint);
  }
}
