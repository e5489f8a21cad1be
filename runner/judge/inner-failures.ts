// Judges what has failed inside a step, apart from its last command.
import type { FailedCommand, Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import { decode, quoteValue } from './printable.ts';

const warningsMax = 5;
/** `bash: line 12: …` in any language, and `sh: 1: …`; not the notice of a killed job, and no warning. */
const shellMessage =
  /^(?:\S*\/)?(?:(?:ba|da)?sh|main|environment): (?:eval: |-c: )?(?:\S+ )?(\d+): (?!\s*\d+ [A-Z]|warning: )/gm;

/** Whether a failure has ended the step before its last command. */
export function hasEndedEarly({ ending, failed = [] }: Observation): boolean {
  const hasFailed = 'exitCode' in ending && ending.exitCode !== 0;
  return hasFailed && failed.some(({ kind }) => kind === 'early' || kind === 'job');
}

/** Returns the place of the command that has ended the step, as in " in line 11, `cp a b`". Empty for a single line. */
export function describeFailedLine(step: Step, observation: Observation): string {
  const failed = listFailed(observation).find(({ kind }) => kind === 'early' || kind === 'other');
  return failed === undefined || !step.code.trim().includes('\n') ? '' : placeIn(step, failed.line);
}

/** Describes the failure of a job that was started with `&`. */
export function describeJobFailure(observation: Observation): string | undefined {
  const { missing, lineShift = 0 } = observation;
  if (missing !== undefined)
    return `Unexpected exit code \`127\` (command not found) in line ${missing.line - lineShift}, expected every command to run`;
  const job = listFailed(observation).find(({ kind }) => kind === 'job');
  if (job === undefined) return undefined;
  return `Unexpected exit code \`${job.exitCode}\` in line ${job.line}, expected no failure in a job that was started with \`&\``;
}

/** For a step that has passed: the conditions that were false only because a program is missing or the shell has complained. */
export function listWarnings(step: Step, observation: Observation): readonly string[] {
  const { ending, lineShift = 0 } = observation;
  // Otherwise the messages belong to the failure that the page expects.
  if (!('exitCode' in ending) || ending.exitCode !== 0 || expectsErrors(step)) return [];
  const output = step.mergesStderr ? observation.stdout : observation.stderr;
  const complaints = [...decode(output).matchAll(shellMessage)]
    .map(([, line]) => Number(line) - lineShift)
    .filter((line) => !/\|\||\$\?/.test(lineOf(step, line) ?? ''));
  const missing = listFailed(observation).flatMap(({ kind, line }) =>
    kind === 'not-found' ? line : [],
  );
  return [...new Set([...missing, ...complaints])].slice(0, warningsMax).map((line) => {
    const what = missing.includes(line) ? 'missing program' : 'error of a shell';
    return `Unexpected ${what}${placeIn(step, line)}; the step continued`;
  });
}

/** Whether the page compares the error messages. */
function expectsErrors({ expectations, mergesStderr }: Step): boolean {
  return expectations.some(
    (each) =>
      'stream' in each &&
      each.kind !== 'absent' &&
      (each.stream === 'stderr' || (mergesStderr === true && /sh: /.test(each.source))),
  );
}

function listFailed({ failed = [], lineShift = 0 }: Observation): readonly FailedCommand[] {
  return failed.map((each) => ({ ...each, line: each.line - lineShift }));
}

/** Empty for a line outside the step. */
function placeIn(step: Step, line: number): string {
  const text = lineOf(step, line);
  return text === undefined ? '' : ` in line ${line}, ${quoteValue(text.trim(), 80)}`;
}

function lineOf({ code, codeLine }: Step, line: number): string | undefined {
  return code.split('\n')[line - codeLine];
}
