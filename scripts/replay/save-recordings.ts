// Turns the run of an incident, and the facts that its fixture has copied from the operator's machine, into a recording.
import { readFileSync } from 'node:fs';
import {
  findFirstCommand,
  joinStreams,
  type RunbookReport,
  type RunReport,
} from '../../runner/index.ts';
import { digestCollectors } from './collectors.ts';
import { pruneFacts } from './prune.ts';
import { recordingsFolder, writeRecording } from './recording.ts';

let collectors: string | undefined;

/** Returns false if the run is no incident on machines, or did not get as far as its first command. */
export function saveRecording(run: RunbookReport, commit = ''): boolean {
  const { scenario, firstScreen, facts = {}, steps, startedAt } = run;
  const first = findFirstCommand(steps);
  if (!scenario || !firstScreen || !first?.code || facts['ISOLATION'] !== 'machine') return false;
  // The facts are those of the first call of `doctor`, which need not be the first command.
  const file = first.code.includes('engram-ops doctor') ? facts['SAVED_FACTS'] : undefined;
  const collected = file && readFileSync(file, 'utf8');
  collectors ??= digestCollectors();
  writeRecording(scenario.file, {
    format: 1,
    startedAt,
    commit: commit.slice(0, 8),
    command: first.code,
    output: joinStreams(first),
    values: scenario.values ?? {},
    ...(collected && { doctor: { collectors, facts: pruneFacts(collected) } }),
  });
  return true;
}

/** Returns what to tell the caller. */
export function saveRecordings({ runbooks, environment }: RunReport): string {
  const saved = runbooks.filter((run) => saveRecording(run, environment['commit'])).length;
  if (saved === 0)
    return 'No facts were saved: no scenario with `firstScreen` has run on machines.';
  const incidents = saved === 1 ? 'one incident' : `${saved} incidents`;
  return `Saved the facts of ${incidents} in ${recordingsFolder}/. To judge them: npm test -- replay`;
}
