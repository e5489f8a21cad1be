// Hands the page what its operator would have: the labels of the alert, and the parameters of planned work.

import type { Plan, PlannedScenario } from '../model/plan.ts';
import { expandValues, referencedNames } from '../model/scenario.ts';
import { selectAlertValues, settleParameters } from '../plan/parameters.ts';
import { readVariables } from '../shell/kept-variables.ts';
import type { Session } from '../shell/session.ts';
import { NoShell } from './shells/no-shell.ts';

type Values = Readonly<Record<string, string>>;

export interface HandedValues extends Pick<Plan, 'alert'> {
  readonly parameters: Values;
  readonly labels: Values;
  /** What a hand-over must name. */
  readonly names: readonly string[];
  /** The variables of the Cause that the scenario refers to. Absent before the Cause has run. */
  readonly values?: Values;
}

/** After the Cause. A string is the reason why the page cannot run. */
export async function valuesForPage(
  plan: Plan,
  { facts, file }: PlannedScenario,
  shell: Session | NoShell,
): Promise<HandedValues | string> {
  if (shell instanceof NoShell) return shell.reason;
  const names = referencedNames(facts);
  const read = await readVariables(names, shell);
  const missing = names.find((name) => !read.has(name));
  if (missing !== undefined) return `The Cause of \`${file}\` has not set \`${missing}\``;
  const variables = new Map([...read].map(([name, { value }]) => [name, value]));
  const labels = expandValues(facts.labels, variables);
  const given = {
    ...expandValues(facts.parameters, variables),
    ...plan.parameters,
  };
  const { values, problems } = settleParameters(plan.runbook, undefined, { given, labels });
  const named = (facts.names ?? []).flatMap((name) =>
    Object.values(expandValues({ name }, variables)),
  );
  const alert = selectAlertValues(plan.runbook, plan.route, { given, labels });
  const handed = {
    parameters: values,
    labels,
    names: named,
    values: Object.fromEntries(variables),
  };
  return problems[0]?.message ?? { ...handed, ...alert };
}
