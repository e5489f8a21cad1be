// Checks that a scenario and its page share nothing but an alert's labels and the page's parameters.

import type { Diagnostic } from '../model/diagnostic.ts';
import { listVariables } from '../model/instruction.ts';
import { allSteps, findHeading, includeUndos, stepsBelow } from '../model/outline.ts';
import type { Parameter } from '../model/parameter.ts';
import type { Runbook, ScenarioFacts, Step } from '../model/runbook.ts';
import {
  alertVariable,
  beforeEach,
  controlVariable,
  drillVariable,
  fixturesVariable,
  referencedNames,
  runSeedVariable,
  scenarioSteps,
  seedVariable,
  tagsVariable,
} from '../model/scenario.ts';
import { namesNeededBy, namesSetBy } from '../model/step-variables.ts';
import { planDiagnostic } from './check-plan.ts';

export interface ScenarioFiles {
  readonly scenario: Runbook;
  readonly fixture?: Runbook;
}

/** Returns the scenario's keys, in which each parameter that has no other value takes the variable that the fixture exports. */
export function addExportedParameters(
  facts: ScenarioFacts,
  page: Runbook,
  fixture: Runbook | undefined,
): ScenarioFacts {
  const exported = listUnfilled(facts, page)
    .filter(({ name }) => fixture?.fixture?.exports?.includes(name))
    .map(({ name }) => [name, `$${name}`]);
  return { ...facts, parameters: { ...facts.parameters, ...Object.fromEntries(exported) } };
}

function listUnfilled({ parameters, labels }: ScenarioFacts, page: Runbook): readonly Parameter[] {
  return (page.runbook?.parameters ?? [])
    .filter((each) => each.default === undefined && parameters[each.name] === undefined)
    .filter(({ label }) => label === undefined || !(label in labels));
}

/** What the scenario hands over must be what the page asks for. `key`: where the mistake is, below `scenario:`. */
export function checkHandOver(
  page: Runbook,
  { scenario, fixture }: ScenarioFiles,
): readonly { readonly key: string; readonly message: string }[] {
  if (scenario.scenario === undefined) return [];
  const frontMatter = addExportedParameters(scenario.scenario, page, fixture);
  const declared = page.runbook?.parameters ?? [];
  const refuse = (key: string, message: string) => ({ key, message });
  const causing = [
    ...scenarioSteps(scenario, 'Bystanders'),
    ...scenarioSteps(scenario, 'Cause'),
    ...(fixture ? scenarioSteps(fixture, beforeEach) : []),
  ];
  const set = new Set([
    ...causing.flatMap(namesSetBy),
    ...(fixture === undefined ? [] : allSteps(fixture)).flatMap(({ captures }) => captures),
  ]);
  const key = frontMatter.alert === undefined ? 'page' : 'alert';
  return [
    ...Object.keys(frontMatter.parameters)
      .filter((name) => !declared.some((parameter) => parameter.name === name))
      .map((name) =>
        refuse('parameters', `Unexpected \`${name}\`, expected a parameter of \`${page.file}\``),
      ),
    ...referencedNames(frontMatter)
      .filter((name) => !set.has(name))
      .map((name) =>
        refuse(
          key,
          `Unexpected \`$${name}\`, expected a variable that the Cause sets or the fixture captures`,
        ),
      ),
    ...checkSection(page, frontMatter.section).map((message) => refuse('section', message)),
    ...checkAnswers(frontMatter.answers, set).map((message) => refuse('answers', message)),
    ...checkAsked(scenario, set).map((message) => refuse('asked', message)),
    ...listUnfilled(frontMatter, page).map(({ name, label }) => {
      const how = label && frontMatter.alert ? `the label \`${label}\`` : 'it in `parameters`';
      return refuse(
        key,
        `Unexpected scenario without a value for \`${name}\` of \`${page.file}\`, expected ${how}`,
      );
    }),
  ];
}

/** Returns a message for each answer that is for no step by hand of these pages. A misspelt name would never be used. */
export function checkAnswerNames(scenario: Runbook, pages: readonly Runbook[]): readonly string[] {
  const manual = pages.flatMap(allSteps).filter(({ isByHand }) => isByHand);
  return Object.keys(scenario.scenario?.answers ?? {})
    .filter((name) => !manual.some(({ id }) => id === name))
    .map(
      (name) =>
        `Unexpected \`${name}\` in \`answers\`, expected the name of a step by hand on the page, or on one that it leads to`,
    );
}

/** With a wrong anchor, no step of the page would run, and the scenario could still pass. */
function checkSection(page: Runbook, anchor: string | undefined): readonly string[] {
  if (anchor === undefined) return [];
  const heading = findHeading(page, anchor);
  if (heading !== undefined && stepsBelow(page, heading).length > 0) return [];
  return [
    `Unexpected section \`${anchor}\`, expected the anchor of a section of \`${page.file}\` that has steps`,
  ];
}

/** `set`: the variables of the scenario's shell. */
function checkAsked(scenario: Runbook, set: ReadonlySet<string>): readonly string[] {
  const asked = scenario.scenario?.asked ?? [];
  if (asked.length > 0 && scenarioSteps(scenario, 'By hand').length === 0)
    return ['Unexpected `asked` without a stand-in, expected a step below `## By hand`'];
  return checkVariables(asked, set);
}

function checkAnswers(
  answers: ScenarioFacts['answers'],
  set: ReadonlySet<string>,
): readonly string[] {
  return checkVariables(Object.values(answers ?? {}).flat(), set);
}

function checkVariables(texts: readonly string[], set: ReadonlySet<string>): readonly string[] {
  return texts
    .flatMap(listVariables)
    .filter((name) => !set.has(name))
    .map(
      (name) =>
        `Unexpected \`$${name}\`, expected a variable that the Cause sets or the fixture captures`,
    );
}

/** What tests have, by name, each with a file that provides it. */
export interface TestNames {
  readonly variables: ReadonlyMap<string, string>;
  readonly functions: ReadonlyMap<string, string>;
  readonly words: ReadonlyMap<string, string>;
  /** An operator has these too. */
  readonly exports: ReadonlySet<string>;
}

export function collectTestNames(tests: readonly ScenarioFiles[]): TestNames {
  const files = [
    ...new Set(tests.flatMap(({ scenario, fixture }) => [fixture ?? [], scenario].flat())),
  ];
  const providers = (namesOf: (step: Step) => readonly string[]) =>
    files.flatMap((file) =>
      allSteps(file)
        .flatMap(namesOf)
        .map((name) => [name, file.file] as const),
    );
  const variables = new Map([
    ...providers(namesSetBy).toReversed(),
    ...[
      seedVariable,
      runSeedVariable,
      alertVariable,
      controlVariable,
      drillVariable,
      fixturesVariable,
      tagsVariable,
    ].map((name) => [name, 'a test'] as const),
  ]);
  const words = new Map(
    files.flatMap(({ file, fixture }) =>
      (fixture?.private ?? []).map((word) => [word, file] as const),
    ),
  );
  const exports = new Set(files.flatMap(({ fixture }) => fixture?.exports ?? []));
  return { variables, functions: new Map(providers(functionsOf)), words, exports };
}

/** What the page takes from its tests, and an operator would not have. */
export function checkLeaks(
  page: Runbook,
  { variables, functions, words, exports }: TestNames,
): readonly Diagnostic[] {
  const steps = includeUndos(allSteps(page));
  const own = new Set([
    ...(page.runbook?.parameters ?? []).map(({ name }) => name),
    ...steps.flatMap(namesSetBy),
    ...steps.flatMap(functionsOf),
    ...exports,
  ]);
  return steps.flatMap((step) => {
    const texts = [
      step.code,
      ...step.expectations.map((each) => ('source' in each ? each.source : '')),
    ];
    const leaks = [
      ...namesNeededBy(step)
        .filter((name) => !own.has(name) && variables.has(name))
        .map((name) => [`$${name}`, variables.get(name)]),
      ...[...functions].filter(([name]) => !own.has(name) && step.shell?.calls?.includes(name)),
      ...[...words].filter(([word]) => texts.some((text) => hasWords(text, word))),
    ];
    return leaks.map(([what, file]) =>
      planDiagnostic(
        'plan/leak',
        page,
        { ...step.span, endLine: step.span.line },
        {
          message: `Unexpected \`${what}\` in step \`${step.id}\`, expected what an operator has: only \`${file}\` provides it`,
          hint: `make it a parameter, or capture it from the output of a step${what?.startsWith('$') ? "; if every operator's shell has it, list it in the fixture's `exports`" : ''}`,
        },
      ),
    );
  });
}

function functionsOf({ shell }: Step): readonly string[] {
  return shell?.functions ?? [];
}

function hasWords(text: string, words: string): boolean {
  const form = words.trim().split(/\s+/).map(RegExp.escape).join('\\s+');
  return new RegExp(`(?<![\\w-])${form}(?![\\w-])`).test(text);
}
