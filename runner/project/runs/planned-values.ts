// The source of each parameter's value in a plan.
import type { Parameter } from '../../model/parameter.ts';
import type { Plan } from '../../model/plan.ts';
import type { PlanProblem } from '../../plan/parameters.ts';
import type { PlanOptions } from '../../plan/plan-run.ts';

export interface PlannedValue {
  readonly name: string;
  /** Absent if only the fixture will provide it, or nothing does. For secrets a name instead of the value. */
  readonly value?: string;
  /** For display, such as `from --param`. */
  readonly source: string;
}

export function plannedValues(
  plan: Plan,
  options: PlanOptions,
  problems: readonly PlanProblem[],
): readonly PlannedValue[] {
  return (plan.runbook.runbook?.parameters ?? []).map((parameter) => {
    const { name } = parameter;
    const source = sourceOf(parameter, plan, { options, problems });
    const value = plan.parameters[name];
    if (value === undefined) return { name, source };
    return { name, value: plan.secrets.includes(name) ? `[secret ${name}]` : value, source };
  });
}

function sourceOf(
  { name, label, example }: Parameter,
  plan: Plan,
  {
    options,
    problems,
  }: { readonly options: PlanOptions; readonly problems: readonly PlanProblem[] },
): string {
  if (Object.hasOwn(options.given ?? {}, name)) return 'from --param';
  if (label !== undefined && Object.hasOwn(options.labels ?? {}, label))
    return `from the alert’s label ${label}`;
  if (Object.hasOwn(options.supplied ?? {}, name)) return `from the target ${plan.target?.name}`;
  if (Object.hasOwn(plan.parameters, name)) return 'the page’s default';
  const isMissing = problems.some(({ parameter }) => parameter === name);
  if (isMissing) return `missing: --param ${name}=${example || 'VALUE'}`;
  if (plan.scenario !== undefined) return `from ${plan.scenario.file}`;
  if (plan.isLive) return `missing: --param ${name}=${example || 'VALUE'}`;
  return `captured by ${plan.fixture?.file ?? 'the fixture'}`;
}
