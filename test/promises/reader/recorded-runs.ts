// The recorded runs as a reader meets them: the values of the start, and what each step has printed in a terminal.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseRecord } from '../../../runner/index.ts';
import type { LoggedVisit, Trace } from '../../../runner/model/trace.ts';
import { project } from '../../site/support/project.ts';

export interface TracedRun {
  readonly file: string;
  readonly startedAt: string;
  readonly scenario?: { readonly file: string; readonly alert?: string | undefined } | undefined;
  readonly trace: Trace;
}

let recordedRuns: readonly TracedRun[] | undefined;

export function listRecordedRuns(): readonly TracedRun[] {
  recordedRuns ??= globSync('src/assets/record/*.json', { cwd: project })
    .sort()
    .flatMap((path) => parseRecord(path, readFileSync(join(project, path), 'utf8')))
    .flatMap(({ trace, ...run }) => (trace ? { ...run, trace } : []));
  return recordedRuns;
}

export function nameRun({ scenario, file }: Omit<TracedRun, 'trace'>): string {
  return (scenario?.file ?? file).replace(/^content\/(?:_scenarios\/)?|\.md$/g, '');
}

/** Returns both streams in one, or undefined if the record lacks the output. A tool prints its notes first, and its errors last. */
export function readTerminal({ output }: LoggedVisit): string | undefined {
  if (output === undefined) return undefined;
  const { stdout = '', stderr = '', exitCode = 0 } = output;
  return exitCode === 0 || stderr.startsWith('Waiting') ? stderr + stdout : stdout + stderr;
}

const prompt = 'ops@operator:~$ ';

/** These are the two ways to select output in a terminal: with the command and the next prompt, or without them. */
export const selections = {
  whole: (command: string, output: string) =>
    `${prompt}${command.replaceAll('\n', `\n${prompt}`)}\n${output}${prompt}`,
  bare: (_command: string, output: string) => output.trimEnd(),
};

export type Selection = keyof typeof selections;
