// Gives doctor's real screens to every table that reads them. A scenario meets only the table of its own alert, so
// without this test a row could be worded so that it never matches, or an unknown cause could be taken for a known one.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { judgePasted, parseRunbook, type Step } from '../../runner/index.ts';
import { incidents, replayIncident } from './incidents.ts';

const isDiagnosis = ({ id, code }: Step) =>
  id.startsWith('diagnose') && code.startsWith('engram-ops doctor');

const tables = globSync('content/operations/**/*.md').flatMap((path) => {
  const { runbook } = parseRunbook({ path, text: readFileSync(path) });
  const steps = runbook.sections.flatMap((section) => section.steps).filter(isDiagnosis);
  return steps.flatMap((step) => (step.decision ? { path, step, decision: step.decision } : []));
});

// Only first screens on hosts are recorded. Scenarios reach the rows for pods, for Prometheus, and for a later look.
const isUnrecorded = /pod-|probe|not-monitored|too early|<NODE word> warning/;

const screens: string[] = [];
for (const incident of incidents)
  if (incident.recording.doctor) screens.push((await replayIncident(incident)).output);

test.for(tables)('$path: a real screen chooses each row', async ({ step, decision }) => {
  const chosen = new Set<number | undefined>();
  for (const screen of screens) chosen.add((await judgePasted(step, screen, {})).row);
  const unmatched = decision.rows.filter(
    ({ when }, at) => when.kind === 'lines' && !chosen.has(at),
  );
  const conditions = unmatched.map(({ cells }) => cells[0] ?? '');
  expect(conditions.filter((condition) => !isUnrecorded.test(condition))).toEqual([]);
});

test.for(tables)('$path: an unknown cause leads to no fix', async ({ step, decision }) => {
  const unknown = screens.filter((screen) => /^cause-unknown {2}/m.test(screen));
  expect(unknown.length).toBeGreaterThan(0);
  for (const screen of unknown) {
    const { row = -1 } = await judgePasted(step, screen, {});
    expect(decision.rows[row], screen).toMatchObject({
      action: expect.not.stringMatching('remedy'),
    });
  }
});
