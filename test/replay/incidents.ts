// Every scenario on machines that says what the first screen must show, with the recording of a real run.
import { existsSync } from 'node:fs';
import { parseSavedFacts, replaySavedFacts } from '../../ops/commands/doctor/saved-facts.ts';
import { judgeFirstScreen, listTags, type Plan } from '../../runner/index.ts';
import { locateRecording, type Recording, readRecording } from '../../scripts/replay/recording.ts';
import { planQuietly } from '../../scripts/verify/scenarios.ts';

export interface RecordedIncident {
  /** The file of the scenario. */
  readonly file: string;
  readonly plan: Plan;
  readonly recording: Recording;
}

const { plans } = await planQuietly(
  ['content'],
  {},
  { ...process.env, RUNBOOK_KUBE_CONTEXT: 'any' },
);

export const scenarioPlans = plans.flatMap((plan) =>
  plan.scenario ? [{ file: plan.scenario.file, facts: plan.scenario.facts, plan }] : [],
);

const wanted = scenarioPlans
  .filter(({ facts, plan }) => facts.firstScreen && !listTags(plan).includes('kubernetes'))
  .toSorted((left, right) => (left.file < right.file ? -1 : 1));

export const unrecorded = wanted
  .map(({ file }) => file)
  .filter((file) => !existsSync(locateRecording(file)));

export const incidents: readonly RecordedIncident[] = wanted
  .filter(({ file }) => !unrecorded.includes(file))
  .map(({ file, plan }) => ({ file, plan, recording: readRecording(file) }));

/** Resolves to what the first command prints with today's code, and to the verdict about it. */
export async function replayIncident({ plan, recording }: RecordedIncident) {
  const { doctor, values } = recording;
  const output = doctor ? await replaySavedFacts(parseSavedFacts(doctor.facts)) : recording.output;
  const expected = plan.scenario?.facts.firstScreen ?? 'all-clear';
  const patterns = plan.fixture?.fixture?.firstScreen;
  return { output, ...judgeFirstScreen(output, { expected, values, patterns }) };
}
