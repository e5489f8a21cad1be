import { listExpectedTexts } from './first-screen.ts';
import type { Runbook, ScenarioFacts, Step } from './runbook.ts';

/** The level-2 headings of a scenario that have steps. */
export const scenarioSections = [
  'Bystanders',
  'Cause',
  'By hand',
  'Always',
  'Mitigation',
  'Outcome',
  'Teardown',
] as const;

/** The section of a fixture that runs in the shell of each scenario, before its Cause. */
export const beforeEach = 'Before each scenario';
/** The section of a fixture that runs in the same shell after the Cause, as to wait for the alert. */
export const afterCause = 'After each cause';

/** The level-2 headings of a fixture that have steps, besides Setup and Teardown. */
export const fixtureSections = [beforeEach, afterCause, 'Audit', 'Always', 'Reboot'] as const;

export function scenarioSteps(
  { sections }: Runbook,
  title: (typeof scenarioSections | typeof fixtureSections)[number],
): readonly Step[] {
  return sections.flatMap((section) => (section.title === title ? section.steps : []));
}

/** The steps whose output a page must leave unchanged. */
export function listAuditSteps({ fixture }: { readonly fixture?: Runbook }): readonly Step[] {
  const steps = fixture ? scenarioSteps(fixture, 'Audit') : [];
  return steps.filter(({ skipReason }) => skipReason === undefined);
}

const reference = /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g;

/** The variables that the front matter of a scenario refers to. */
export function referencedNames({
  labels,
  parameters,
  names = [],
  firstScreen,
}: Pick<ScenarioFacts, 'labels' | 'parameters' | 'names' | 'firstScreen'>): readonly string[] {
  const values = [
    ...Object.values(labels),
    ...Object.values(parameters),
    ...names,
    ...listExpectedTexts(firstScreen),
  ];
  const found = values.flatMap((value) => [...value.matchAll(reference)]);
  return [...new Set(found.map(([, braced, bare]) => braced ?? bare ?? ''))];
}

export function expandValues(
  values: Readonly<Record<string, string>>,
  variables: ReadonlyMap<string, string>,
): Readonly<Record<string, string>> {
  const expand = (value: string): string =>
    value.replaceAll(reference, (_, braced, bare) => variables.get(braced ?? bare) ?? '');
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, expand(value)]));
}

/** The variable from which fixtures and scenarios draw what may vary. */
export const seedVariable = 'RUNBOOK_SEED';

/** The `--seed` itself, for what all scenarios of a run share. */
export const runSeedVariable = 'RUNBOOK_RUN_SEED';

/** The variable that tells them the alert of the scenario; empty for planned work. A page gets it only in a diagnosis. */
export const alertVariable = 'RUNBOOK_ALERT';

/** The tags of the page and the scenario, separated by spaces. */
export const tagsVariable = 'RUNBOOK_TAGS';

/** In a drill, the folder to which the fixture's monitoring writes; otherwise empty. */
export const drillVariable = 'RUNBOOK_DRILL';

/** `yes` in a control run, in which nothing repairs the system; otherwise it is not set. */
export const controlVariable = 'RUNBOOK_CONTROL';

/** The folder of the fixture, for the files beside it. */
export const fixturesVariable = 'RUNBOOK_FIXTURES';

/** In the fixture's section *Reboot*: the hosts on which the audit saw the page change something, one on each line. */
export const changedHostsVariable = 'RUNBOOK_CHANGED_HOSTS';
