// Describes what a test depends on besides the steps of its pages, and says which of that has changed. Pure.
import { containsSecret } from '../../mask/secrets.ts';
import { defaultSeed, listTags, type Plan } from '../../model/plan.ts';
import type { RunInputs } from '../../model/report.ts';
import { type ProjectInput, projectInputs, secretInput } from '../../model/run-inputs.ts';
import { tagsVariable } from '../../model/scenario.ts';
import type { StaleReason } from '../../model/stale-reason.ts';
import { digest, digestFixture, digestFrame, digestScenario } from '../../page/digests.ts';

type Digests = Readonly<Record<string, string>>;

/** What has been read from the disk and the environment for one test. */
export interface Surroundings {
  readonly runner: string;
  readonly config: string;
  /** Undefined if they could not be read, or have changed during the run. */
  readonly files: string | undefined;
  /** Of all commands in `inputs.commands`. */
  readonly commands: Digests;
  /** The values of the declared variables that are set. */
  readonly variables: Readonly<Record<string, string>>;
}

/** `reached` are the pages that the run has come to, as the plan names them. */
export function describeInputs(
  plan: Plan,
  reached: readonly string[],
  { runner, config, files, commands, variables }: Surroundings,
): RunInputs {
  const readsTags = plan.phases.some(({ steps }) =>
    steps.some(({ code }) => code.includes(tagsVariable)),
  );
  const project = {
    runner,
    config: digest([config, plan.isLocal, readsTags && listTags(plan)]),
    files,
    fixture: plan.fixture ? digestFixture(plan.fixture) : '',
    scenario: digestScenario(plan) ?? '',
    frame: digestFrame(plan, reached),
    linked: digestLinked(plan, reached),
  };
  return { project, commands, given: describeGiven(plan, variables) };
}

function digestLinked({ route, runbook }: Plan, reached: readonly string[]): string {
  const parameters = Object.values(route?.courses ?? {})
    .filter(({ file }) => file !== runbook.file && reached.includes(file))
    .flatMap((course) => course.parameters)
    .map((parameter) => digest({ ...parameter, description: undefined, example: undefined }));
  return digest([...new Set(parameters)].toSorted());
}

/** Defaults belong to the page, so the usual call of a test has given nothing. */
function describeGiven(plan: Plan, variables: Surroundings['variables']): Digests {
  const { runbook, parameters, secrets, seed, alert } = plan;
  const digestValue = (name: string, value: string): string =>
    secrets.includes(name) || containsSecret(name, value) ? secretInput : digest(value);
  const defaults = new Map(runbook.runbook?.parameters.map((each) => [each.name, each.default]));
  const given: Record<string, string> = {};
  for (const [name, value] of Object.entries(parameters))
    if (plan.scenario || value !== defaults.get(name)) given[name] = digestValue(name, value);
  for (const [name, value] of Object.entries(plan.answers ?? {}))
    given[name] = digestValue(name, value);
  for (const [name, value] of Object.entries(variables))
    given[`$${name}`] = digestValue(name, value);
  if (seed !== undefined && seed.given !== defaultSeed) given['--seed'] = `${seed.given}`;
  if (alert !== undefined && Object.keys(alert.labels).length > 0) given['--alert'] = digest(alert);
  return given;
}

export function isVariable(given: string): boolean {
  return given.startsWith('$');
}

/** Returns the names that only one of the two has, or for which they have different digests. */
export function listDifferences(one: Digests = {}, other: Digests = {}): readonly string[] {
  return Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);
}

const changes: Readonly<Record<ProjectInput, StaleReason>> = {
  runner: { kind: 'runner', message: 'Another version of the runner has run it' },
  config: { kind: 'config', message: 'The config, or `local` or `tags` of the page, has changed' },
  files: { kind: 'files', message: 'A program or another input file has changed' },
  fixture: { kind: 'fixture', message: 'The fixture has changed' },
  scenario: { kind: 'scenario', message: 'The scenario has changed' },
  frame: {
    kind: 'page',
    message: 'The parameters, the time limit or the Teardown of the page have changed',
  },
  linked: { kind: 'page', message: 'The parameters of a linked page have changed' },
};

const unknown: StaleReason = {
  kind: 'unknown',
  message: 'The record does not say which files the run has depended on',
};

const unknownFiles: StaleReason = {
  kind: 'unknown-files',
  message:
    'A file changed during the run, or not all files could be read. Let git ignore what tests write, or name their inputs in `inputs.files`',
};

function listUnknown(known: readonly ProjectInput[]): readonly StaleReason[] {
  const missing = projectInputs.filter((name) => !known.includes(name));
  if (missing.length === 0) return [];
  return missing.every((name) => name === 'files') ? [unknownFiles] : [unknown];
}

/** Compares the project's inputs. What the caller has given is not among them. */
export function listChangedInputs(
  recorded: RunInputs | undefined,
  today: RunInputs | undefined,
): readonly StaleReason[] {
  const known = projectInputs.filter((name) => recorded?.project[name] !== undefined);
  const commands = Object.entries(recorded?.commands ?? {})
    .filter(([name, files]) => files !== (today?.commands[name] ?? files))
    .map(([name]) => ({ kind: 'files', message: `A file of \`${name}\` has changed` }) as const);
  return [
    ...known
      .filter((name) => recorded?.project[name] !== today?.project[name])
      .map((name) => changes[name]),
    ...commands,
    ...listUnknown(known),
  ];
}
