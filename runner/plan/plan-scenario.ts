// Creates the plan of a scenario: its Cause, then the page as an operator follows it, then its Outcome.

import { allSteps, findHeading, stepsBelow } from '../model/outline.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import type { Runbook } from '../model/runbook.ts';
import { afterCause, beforeEach, scenarioSteps } from '../model/scenario.ts';
import { addExportedParameters, type ScenarioFiles } from './check-scenario.ts';
import { type PlanOptions, planRun } from './plan-run.ts';
import { secretNames } from './secrets.ts';
import { withSeed } from './seed.ts';

export function planScenario(
  page: Runbook,
  { scenario, fixture }: ScenarioFiles,
  options: PlanOptions = {},
): Plan {
  if (scenario.scenario === undefined)
    throw new Error(`Cannot plan \`${scenario.file}\` as a scenario`);
  const facts = addExportedParameters(scenario.scenario, page, fixture);
  const {
    isLive: _,
    leftOut: __,
    ...own
  } = planRun(focusOn(page, facts.section), fixture, {
    ...options,
    isLive: true,
    endsWithRollback: facts.rollback,
  });
  const ofKind = (kind: PlannedPhase['kind']) => own.phases.filter((phase) => phase.kind === kind);
  const { file, title, sha256 } = scenario;
  const part = (kind: PlannedPhase['kind'], section: Parameters<typeof scenarioSteps>[1]) => ({
    kind,
    file,
    steps: scenarioSteps(scenario, section),
  });
  const shared = (section: typeof beforeEach | typeof afterCause) =>
    fixture
      ? [{ kind: 'cause' as const, file: fixture.file, steps: scenarioSteps(fixture, section) }]
      : [];
  const phases = [
    ...ofKind('fixture-setup'),
    ...shared(beforeEach),
    { ...part('cause', 'Bystanders'), part: 'bystanders' as const },
    part('cause', 'Cause'),
    ...shared(afterCause),
    ...ofKind('steps'),
    ...ofKind('teardown'),
    ...(fixture
      ? [{ kind: 'always' as const, file: fixture.file, steps: scenarioSteps(fixture, 'Always') }]
      : []),
    part('always', 'Always'),
    part('mitigation', 'Mitigation'),
    part('outcome', 'Outcome'),
    ...planReboot(fixture, options),
    part('scenario-teardown', 'Teardown'),
    ...ofKind('fixture-teardown'),
  ];
  const { given = {} } = options;
  const isGiven = ([name]: readonly [string, string]) => Object.hasOwn(given, name);
  const plan: Plan = {
    ...own,
    phases: phases.filter((phase) => phase.steps.length > 0),
    ...(options.proofs && { proofs: options.proofs }),
    // The others are settled after the Cause.
    parameters: Object.fromEntries(Object.entries(own.parameters).filter(isGiven)),
    secrets: secretNames(scenario, undefined, own.secrets),
    scenario: { file, title, sha256, facts, standIn: scenarioSteps(scenario, 'By hand') },
  };
  return withSeed(plan, [scenario, fixture ?? []].flat().flatMap(allSteps), options.seed);
}

function planReboot(
  fixture: Runbook | undefined,
  { proofs }: PlanOptions,
): readonly PlannedPhase[] {
  if (fixture === undefined || !proofs?.includes('reboot')) return [];
  return [
    {
      kind: 'outcome',
      part: 'reboot',
      file: fixture.file,
      steps: scenarioSteps(fixture, 'Reboot'),
    },
  ];
}

/** Returns the page as a reader gets it who follows a link to one of its sections. */
function focusOn(page: Runbook, anchor: string | undefined): Runbook {
  const heading = anchor === undefined ? undefined : findHeading(page, anchor);
  if (heading === undefined) return page;
  // The main path goes on after its section, while an aside or a remedy replaces that path.
  const entered = stepsBelow(page, heading)[0]?.remedy;
  const sections = page.sections.map((section) => {
    if (section.role !== 'body') return section;
    const steps = section.steps.flatMap(({ remedy, ...step }) => {
      if (remedy === entered) return step.span.line > heading.line ? step : [];
      return remedy === undefined ? [] : { ...step, remedy };
    });
    return { ...section, steps };
  });
  return { ...page, sections };
}
