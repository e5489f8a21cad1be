// Decides where on a page the field of each parameter stands. Pure functions.
import {
  allSteps,
  listNeeds,
  type Runbook,
  type RunbookFacts,
  type Step,
} from '../../runner/index.ts';

type Parameter = RunbookFacts['parameters'][number];

export interface FieldPlaces {
  /** These stand in a step, by its id. */
  readonly bySteps: ReadonlyMap<string, readonly Parameter[]>;
  /** No step needs these, so they stand at the top. */
  readonly atTop: readonly Parameter[];
  /** The default of these usually stands, so they are folded at the top. */
  readonly folded: readonly Parameter[];
}

/** `text` is the page's Markdown. A parameter that chooses a tab has no field. */
export function placeFields(page: Runbook, text: string): FieldPlaces {
  const steps = allSteps(page);
  const tabs = steps.flatMap(listTabs).map(({ list }) => list);
  const parameters = (page.runbook?.parameters ?? []).filter(({ name }) => !tabs.includes(name));
  const folded: Parameter[] = [];
  const bySteps = new Map<string, readonly Parameter[]>();
  const atTop: Parameter[] = [];
  for (const parameter of parameters) {
    const places = listFirstUses(steps.filter((step) => isNeeded(parameter, step, page)));
    // In a tab or a fix, a field is only in the way of those who need it.
    const isAside = places.length > 0 && places.every(isOffMainPath);
    if (isAlertName(parameter) || (isUsuallyKept(parameter, text) && !isAside))
      folded.push(parameter);
    else if (places.length === 0) atTop.push(parameter);
    else for (const { id } of places) bySteps.set(id, [...(bySteps.get(id) ?? []), parameter]);
  }
  return { bySteps, atTop, folded };
}

/** The reader must choose a value that the text names, that an alert brings, or whose example is not its default. */
function isUsuallyKept({ name, label, example, default: usual }: Parameter, text: string): boolean {
  return label === undefined && example === usual && !text.includes(`\`${name}\``);
}

/** The alert's address gives this value, and without an alert its default does. */
function isAlertName({ label, default: usual }: Parameter): boolean {
  return label === 'alertname' && usual !== undefined;
}

function isNeeded({ name }: Parameter, step: Step, page: Runbook): boolean {
  return (
    listNeeds([step], page).some((need) => need.name === name && need.list === undefined) ||
    (step.each ?? []).some(({ list }) => list === name)
  );
}

/** A reader sees only one tab, and only the fixes that they are led to, so each of those has its own first use. */
function listFirstUses(steps: readonly Step[]): readonly Step[] {
  return steps.filter(
    (step, index) => !steps.slice(0, index).some((earlier) => isOnTheWay(earlier, step)),
  );
}

function isOnTheWay(earlier: Step, step: Step): boolean {
  const own = listTabs(step);
  return (
    (earlier.remedy === undefined || earlier.remedy === step.remedy) &&
    listTabs(earlier).every(({ list, only }) =>
      own.some((tab) => tab.list === list && tab.only === only),
    )
  );
}

function isOffMainPath(step: Step): boolean {
  return step.remedy !== undefined || listTabs(step).length > 0;
}

function listTabs({ each = [] }: Step) {
  return each.filter(({ only }) => only !== undefined);
}
