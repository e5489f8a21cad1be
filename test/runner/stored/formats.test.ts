// Each sample is a file that release 0.3.0 has written.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseRecord } from '../../../runner/index.ts';
import { readReport } from '../../../runner/project/results/read-report.ts';
import { runbookName } from '../../../runner/report/name.ts';
import { parseReport } from '../../../starlight/data/last-report.ts';

const readSample = (name: string) => readFileSync(join(import.meta.dirname, `${name}.txt`), 'utf8');

test('a report keeps the failure of a branch apart from the run of its page', async () => {
  const text = readSample('report-with-branch.json');
  const report = await readReport(text, 'report.json');
  expect(report.runbooks.map((run) => [runbookName(run), run.outcome])).toEqual([
    ['Refill the stock', 'pass'],
    ['Refill the stock › branch sold-out', 'fail'],
  ]);
  expect(parseReport('report.json', text)).toEqual(report);
});

test('a record keeps the run of a page with a Drill section, but not that of its branch', () => {
  const runs = parseRecord('record.json', readSample('record-with-branch.json'));
  expect(runs.map(({ pages }) => pages['page.md']?.steps.map(({ id }) => id))).toEqual([
    ['sell', 'count'],
  ]);
});
