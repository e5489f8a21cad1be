// On a live system, Teardown cleans up only what this run has made.

import type { Plan } from '../model/plan.ts';
import type { StepReport } from '../model/report.ts';
import { routedSteps } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { namesSetBy, variablesUsedBy } from '../model/step-variables.ts';
import { listRequiredNames } from '../model/used-names.ts';
import type { KeptVariables } from '../shell/kept-variables.ts';

export interface SoFar {
  readonly reports: readonly StepReport[];
  /** Parameters and captures. */
  readonly values: Readonly<Record<string, string>>;
  /** Read from the shell of the steps, which may have inherited them. */
  readonly kept: KeptVariables;
  readonly inherited: Readonly<Record<string, string>>;
  /** Variables that a step may have left without a value although it has passed. */
  readonly scoped: ReadonlySet<string> | undefined;
}

/** Why a step of Teardown must not run: `rm -r "$WORK"` would take a `WORK` that the caller happens to export. */
export function reasonNotToTearDown(
  step: Step,
  file: string,
  plan: Plan,
  run: SoFar,
): string | undefined {
  const own = plan.phases.flatMap(({ kind, steps }) =>
    kind === 'teardown' ? steps.flatMap(namesSetBy) : [],
  );
  const ended = listRequiredNames(step).find(
    (name) =>
      run.scoped?.has(name) &&
      !Object.hasOwn(run.values, name) &&
      !run.kept.has(name) &&
      !own.includes(name),
  );
  if (ended !== undefined)
    return `\`${ended}\` has no value: nothing has set it, or its turn of a loop has ended`;
  if (plan.isLive !== true) return undefined;
  const parts =
    file === plan.runbook.file
      ? plan.runbook.sections
      : routedSteps(plan.route).filter((part) => part.file === file);
  const all = parts.flatMap(({ steps }) => steps);
  const passed = new Set(
    run.reports.flatMap((report) =>
      report.outcome === 'pass' && report.file === file ? report.id : [],
    ),
  );
  for (const { name } of variablesUsedBy(step)) {
    const setters = all.filter((other) => namesSetBy(other).includes(name));
    const [first] = setters;
    if (first === undefined || setters.some(({ id }) => id === step.id || passed.has(id))) continue;
    const kept = run.kept.get(name)?.value;
    if (Object.hasOwn(run.values, name) || (kept !== undefined && kept !== run.inherited[name]))
      continue;
    return `Nothing to clean up: step \`${first.id}\` has not set \`${name}\` in this run`;
  }
  return undefined;
}
