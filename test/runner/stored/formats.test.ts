// Each sample is a file that release 0.3.0 has written. `record.process.test.ts` has those that need a project.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openLibrary } from '../../../runner/incident/live/aftermath.ts';
import { findJournal } from '../../../runner/incident/live/journal/find.ts';
import { digestSteps, formatRecord, parseRecord, parseRunbook } from '../../../runner/index.ts';
import { readReport } from '../../../runner/results/files/read-report.ts';
import { runbookName } from '../../../runner/results/report/name.ts';
import { scratchFolder } from '../../support/scratch.ts';

const readSample = (name: string) => readFileSync(join(import.meta.dirname, `${name}.txt`), 'utf8');

test('a report keeps the failure of a branch apart from the run of its page', async () => {
  const text = readSample('report-with-branch.json');
  const report = await readReport(text, 'report.json');
  expect(report.runbooks.map((run) => [runbookName(run), run.outcome])).toEqual([
    ['Refill the stock', 'pass'],
    ['Refill the stock › branch sold-out', 'fail'],
  ]);
});

test('a record keeps the run of a page with a Drill section, but not that of its branch', () => {
  const runs = parseRecord('record.json', readSample('record-with-branch.json'));
  expect(runs.map(({ pages }) => pages['page.md']?.steps.map(({ id }) => id))).toEqual([
    ['sell', 'count'],
  ]);
});

test('a page keeps the digest under which a record knows it', () => {
  const { runbook } = parseRunbook({ path: 'page.md', text: readSample('page.md') });
  expect(digestSteps(runbook)).toBe('adbeb0dace3ebec2');
});

const renamedPage = `---
title: Restart a host
runbook:
  { risk: low, duration: 1m, prerequisites: [], rollback: None., parameters: { NODE: { description: The host., example: a } } }
---
`;
const journal = readSample('journal-before-rename.jsonl');

test.for([
  ['a run', journal, false],
  [
    'a rollback, which notes every value as a parameter',
    journal.replace('"practice"', '"rollback":true,"practice"').replace('"capture"', '"parameter"'),
    true,
  ],
] as const)(
  'a renamed parameter does not get the capture of that name from %s',
  async ([, text, isRollback]) => {
    const folder = await scratchFolder({ 'journal.jsonl': text });
    const { runbook } = parseRunbook({ path: 'page.md', text: renamedPage });
    const pages = openLibrary(runbook, undefined);
    const wanted = { named: 'journal.jsonl', isRollback, place: 'here', values: {}, pages };
    const home = { cwd: folder, root: folder };
    expect(findJournal(runbook, wanted, home).shell.variables).toEqual({ HOST: 'a' });
  },
);

test('a record keeps all that it has when it is written in the new format', () => {
  const text = readSample('record-with-trace.json');
  const [{ trace, ...run }] = JSON.parse(text).runs;
  const { scenario, frame, ...rest } = trace;
  const inputs = { project: { scenario, frame }, commands: {}, given: {} };
  const rewritten = formatRecord(parseRecord('record.json', text));
  expect(parseRecord('record.json', rewritten)).toEqual([{ ...run, inputs, trace: rest }]);
});
