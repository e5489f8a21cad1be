// Resolves and validates the values of a page's parameters.

import { allSteps, includeUndos } from '../model/outline.ts';
import { type Parameter, readLabel } from '../model/parameter.ts';
import { refuseValue } from '../model/parameter-value.ts';
import type { Plan } from '../model/plan.ts';
import type { Route } from '../model/route.ts';
import type { Runbook } from '../model/runbook.ts';
import { namesNeededBy } from '../model/step-variables.ts';
import { usedNames } from '../model/used-names.ts';

/** A usage error, as a message and a hint. */
export interface PlanProblem {
  readonly parameter: string;
  readonly message: string;
  readonly hint?: string;
}

export interface ParameterSources {
  /** Values given by the caller. */
  readonly given?: Readonly<Record<string, string>>;
  /** Labels of the alert that is being handled. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Labels in which the alerts of one notification differ. */
  readonly disputedLabels?: readonly string[];
  /** Values that the target supplies. */
  readonly supplied?: Readonly<Record<string, string>>;
}

export interface SettledParameters {
  /** Values known before the run. The fixture captures the missing ones. */
  readonly values: Readonly<Record<string, string>>;
  readonly problems: readonly PlanProblem[];
}

/** Precedence: caller, alert, target or fixture, default. */
export function settleParameters(
  runbook: Runbook,
  fixture: Runbook | undefined,
  sources: ParameterSources,
): SettledParameters {
  const captured = new Set(capturedBySetup(fixture));
  const values: Record<string, string> = {};
  const problems: PlanProblem[] = [];
  for (const parameter of runbook.runbook?.parameters ?? []) {
    const { name } = parameter;
    const fromFixture = captured.has(name);
    const value = findValue(parameter, sources) ?? (fromFixture ? undefined : parameter.default);
    if (value === undefined) {
      if (!fromFixture && !isOnlyForSkippedSteps(name, runbook, fixture))
        problems.push(missing(parameter, runbook.file));
      continue;
    }
    values[name] = value;
    const message = refuseValue(parameter, value);
    if (message !== undefined)
      problems.push({ parameter: name, message, hint: whatItIs(parameter) });
  }
  return { values, problems };
}

function isOnlyForSkippedSteps(name: string, page: Runbook, fixture: Runbook | undefined): boolean {
  const steps = includeUndos([...allSteps(page), ...(fixture ? allSteps(fixture) : [])]);
  // A page that a decision leads to may take the value from this one.
  if (steps.some(({ decision }) => decision?.rows.some(({ link }) => link?.page))) return false;
  const users = steps.filter((step) => [...namesNeededBy(step), ...usedNames(step)].includes(name));
  return users.length > 0 && users.every(({ skipReason }) => skipReason !== undefined);
}

/** What the pages behind a decision may take from the alert. */
export function selectAlertValues(
  page: Runbook,
  route: Route | undefined,
  sources: ParameterSources,
): Pick<Plan, 'alert'> {
  const linked = Object.values(route?.courses ?? {}).filter(({ file }) => file !== page.file);
  const wanted = new Set(linked.flatMap(({ parameters }) => parameters.map(({ label }) => label)));
  const disputed = (sources.disputedLabels ?? []).map((label) => [label, null] as const);
  const labels = [...Object.entries(sources.labels ?? {}), ...disputed].filter(([label]) =>
    wanted.has(label),
  );
  const defaults = (page.runbook?.parameters ?? []).filter(
    (each) => givenValue(each, sources) === undefined,
  );
  return labels.length === 0
    ? {}
    : { alert: { labels: Object.fromEntries(labels), defaults: defaults.map(({ name }) => name) } };
}

/** Those of `names` that no page declares. They are probably misspelt, so the run is refused. */
export function undeclaredParameters(
  runbooks: readonly Runbook[],
  names: readonly string[],
): readonly string[] {
  const declared = new Set(
    runbooks.flatMap(({ runbook }) => (runbook?.parameters ?? []).map(({ name }) => name)),
  );
  return names.filter((name) => !declared.has(name));
}

/** Returns the value that the caller, the alert or the target has for a parameter. */
export function findValue(parameter: Parameter, sources: ParameterSources): string | undefined {
  return givenValue(parameter, sources) ?? findSuppliedValue(parameter, sources);
}

/** Returns the target's value, unless the caller or the alert has a say. Alerts that differ leave the choice to the caller. */
export function findSuppliedValue(
  parameter: Parameter,
  sources: ParameterSources,
): string | undefined {
  const { supplied = {}, disputedLabels = [] } = sources;
  const isDisputed = parameter.label !== undefined && disputedLabels.includes(parameter.label);
  const isOpen = givenValue(parameter, sources) === undefined && !isDisputed;
  return isOpen ? supplied[parameter.name] : undefined;
}

function givenValue(
  parameter: Parameter,
  { given = {}, labels = {} }: ParameterSources,
): string | undefined {
  return given[parameter.name] ?? readLabel(parameter, labels);
}

function capturedBySetup(fixture: Runbook | undefined): readonly string[] {
  const setup = (fixture?.sections ?? []).filter(({ role }) => role === 'setup');
  return setup
    .flatMap(({ steps }) => steps)
    .filter(({ skipReason }) => skipReason === undefined)
    .flatMap(({ captures }) => captures);
}

function missing(parameter: Parameter, file: string): PlanProblem {
  const { name, label } = parameter;
  const fromAlert = label === undefined ? '' : `, or \`--alert FILE\` with the label \`${label}\``;
  return {
    parameter: name,
    message: `\`${file}\` needs a value for \`${name}\``,
    hint: `set it with \`--param ${name}=${parameter.example || 'VALUE'}\`${fromAlert}; ${whatItIs(parameter)}`,
  };
}

function whatItIs({ name, description }: Parameter): string {
  return `\`${name}\`: ${description}`;
}
