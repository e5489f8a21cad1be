// `--step NAME`: runs a page up to this step, including everything before it and the teardown.
import { UserError } from '../../errors.ts';
import { closestWord } from '../../model/closest-word.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan, PlannedPhase } from '../../model/plan.ts';
import { type Route, stepKey, type Transition } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';

/** Among the runs of one page, returns the first that contains the step, without the steps after it. */
export function limitToStep(plans: readonly Plan[], name: string): Plan {
  for (const plan of plans) {
    const phase = plan.phases.find(({ kind }) => kind === 'steps');
    const index = phase?.steps.findIndex(({ id }) => id === name) ?? -1;
    const step = phase?.steps[index];
    if (phase === undefined || step === undefined) continue;
    if (plan.scenario?.facts.ends === 'escalated') continue;
    refuseUnfit(step, phase.steps.slice(index + 1));
    const phases = plan.phases.map((each) =>
      each === phase ? { ...each, steps: each.steps.slice(0, index + 1) } : withoutOutcome(each),
    );
    const route = plan.route && endingAt(plan.route, stepKey(phase.file, step));
    return { ...plan, variant: 'trial', phases, ...(route && { route }) };
  }
  throw behindDecision(plans, name) ?? unknownStep(plans, name);
}

function refuseUnfit({ id, skipReason, each }: Step, below: readonly Step[]): void {
  if (skipReason !== undefined) {
    throw new UserError(
      `Unexpected \`--step ${id}\`, expected a step that runs: the page skips it (${skipReason})`,
    );
  }
  const loop = each?.find(({ only }) => only === undefined);
  const last =
    loop && below.findLast((other) => other.each?.some(({ scope }) => scope === loop.scope));
  if (last === undefined) return;
  throw new UserError(
    `Unexpected \`--step ${id}\` inside a loop, expected its last step, \`${last.id}\`: each element needs all steps of the loop`,
  );
}

/** A page that is cut short has mended nothing. */
function withoutOutcome(phase: PlannedPhase): PlannedPhase {
  if (phase.kind !== 'outcome') return phase;
  const skipReason = 'With `--step`, the page does not run to its end';
  return { ...phase, steps: phase.steps.map((step) => ({ ...step, skipReason })) };
}

/** The last step names its row, and nothing that the row leads to runs. */
function endingAt(route: Route, key: string): Route {
  const ways = route.ways[key]?.map(
    (way): Transition => (way.kind === 'next' ? way : { kind: 'jump' }),
  );
  return ways === undefined ? route : { ...route, ways: { ...route.ways, [key]: ways } };
}

function behindDecision(plans: readonly Plan[], name: string): UserError | undefined {
  const [plan] = plans;
  if (plan === undefined) return undefined;
  const own = allSteps(plan.runbook).find(({ id }) => id === name);
  if (own?.remedy !== undefined)
    return new UserError(
      `Unexpected \`--step ${name}\`, expected a step of the main path: it is in the remedy \`#${own.remedy}\`, which runs only if a decision leads there`,
      'run the page, or a scenario that needs this remedy, without `--step`',
    );
  return own && plans.every(({ scenario }) => scenario?.facts.ends === 'escalated')
    ? new UserError(
        `Unexpected \`--step ${name}\` with a scenario that must end in an escalation, expected the whole run`,
      )
    : undefined;
}

function unknownStep(plans: readonly Plan[], name: string): UserError {
  const [plan] = plans;
  const file = plan?.runbook.file ?? '';
  const isTeardown = plans
    .flatMap(({ phases }) => phases)
    .some(({ kind, steps }) => kind === 'teardown' && steps.some(({ id }) => id === name));
  if (isTeardown) {
    return new UserError(
      `Unexpected \`--step ${name}\`, expected a step above Teardown, which always runs`,
    );
  }
  const known = plans.flatMap(({ phases }) =>
    phases.filter(({ kind }) => kind === 'steps').flatMap(({ steps }) => steps.map(({ id }) => id)),
  );
  const closest = closestWord(name, known);
  const expected = closest === undefined ? `a step of \`${file}\`` : `\`${closest}\``;
  return new UserError(
    `Unexpected step \`${name}\`, expected ${expected}`,
    `\`runbook plan ${file}\` lists all steps`,
  );
}
