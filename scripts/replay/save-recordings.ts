// `npm run verify -- --save-facts`: turns the incidents of a report, and the facts that were left beside it, into recordings.
import { readFileSync } from 'node:fs';
import { findFirstCommand, joinStreams, type RunReport } from '../../runner/index.ts';
import { digestCollectors } from './collectors.ts';
import { recordingsFolder, writeRecording } from './recording.ts';

/** Returns what to tell the caller. */
export function saveRecordings({ runbooks, environment }: RunReport): string {
  const collectors = digestCollectors();
  let saved = 0;
  for (const { scenario, firstScreen, facts = {}, steps, startedAt } of runbooks) {
    const first = findFirstCommand(steps);
    if (!scenario || !firstScreen || !first?.code || facts['ISOLATION'] !== 'machine') continue;
    const isDoctor = first.code.includes('engram-ops doctor');
    const collected =
      isDoctor && facts['SAVED_FACTS'] && readFileSync(facts['SAVED_FACTS'], 'utf8');
    writeRecording(scenario.file, {
      format: 1,
      startedAt,
      commit: environment['commit']?.slice(0, 8) ?? '',
      command: first.code,
      output: joinStreams(first),
      values: scenario.values ?? {},
      ...(collected && { doctor: { collectors, facts: collected } }),
    });
    saved += 1;
  }
  if (saved === 0)
    return 'No facts were saved: no scenario with `firstScreen` has run on machines.';
  return `Saved the facts of ${saved} ${saved === 1 ? 'incident' : 'incidents'} in ${recordingsFolder}/. To judge them: npm test -- replay`;
}
