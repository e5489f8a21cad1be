// A project with the record that release 0.4.0 has written for it, and the history that a site of 0.3.0 has kept.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatRecord, parseRecord, parseRunbook, readResults } from '../../../runner/index.ts';
import { summarizePage } from '../../../starlight/data/page-summary.ts';
import { english } from '../../../starlight/labels/translate.ts';
import { describeHistory, describePageTests } from '../../../starlight/text/test-summary.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from '../cli/run-cli.ts';

const readSample = (name: string) => readFileSync(join(import.meta.dirname, `${name}.txt`), 'utf8');
const project: Record<string, string> = JSON.parse(readSample('project-with-record.json'));
const record = 'runbook-record.json';

async function summarize(folder: string, path: string) {
  const { runbook } = parseRunbook({ path, text: readFileSync(join(folder, path)) });
  return summarizePage(await readResults('docs', { cwd: folder, env: {} }), runbook);
}

test('a record is written again byte for byte', () => {
  expect(formatRecord(parseRecord(record, `${project[record]}`))).toBe(project[record]);
});

test.for(['docs/down.md', 'docs/findings.md', 'docs/greet.md'])(
  'with other programs and another runner, %s has still passed',
  async (page) => {
    const folder = await scratchFolder({ ...project, 'bin/tool': '# Another program.' });
    const summary = await summarize(folder, page);
    expect(summary.runs.flatMap(({ editedPages = [] }) => editedPages)).toEqual([]);
    expect(describePageTests(summary, { wording: english, system: undefined })).toContain(
      'This page passed its tests on 8 Jan 2027, against “Lab”. The last run was at commit 9cbd48af, with release 0.4.0 of the runner. Programs have changed since.',
    );
  },
);

test('`record` takes the history in once, and a clone shows it', async () => {
  const folder = await scratchFolder({
    ...project,
    '.runbook/runs.json': readSample('history-of-site.json'),
  });
  expect(await runCli(folder, ['record'])).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('the history of 2 pages from .runbook/runs.json'),
  });
  const first = readFileSync(join(folder, record), 'utf8');
  await runCli(folder, ['record']);
  rmSync(join(folder, '.runbook'), { recursive: true });
  await runCli(folder, ['record']);
  expect(readFileSync(join(folder, record), 'utf8')).toBe(first);
  expect(parseRecord(record, first)).toEqual(parseRecord(record, `${project[record]}`));
  const summary = await summarize(folder, 'docs/greet.md');
  expect(summary.tests[0]?.pageHistory).toEqual([
    { startedAt: '2027-01-08T12:06:45.336Z', outcome: 'pass', isFlaky: true },
    { startedAt: '2027-01-08T12:06:44.957Z', outcome: 'fail' },
    { startedAt: '2027-01-08T12:06:43.999Z', outcome: 'pass' },
  ]);
  expect(describeHistory(summary, english)).toEqual(['It last failed on 8 Jan 2027.']);
});

test('a damaged history is named, and the record stays as it is', async () => {
  const cut = readSample('history-of-site.json').slice(0, 99);
  const folder = await scratchFolder({ ...project, '.runbook/runs.json': cut });
  expect(await runCli(folder, ['record'])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('`.runbook/runs.json`'),
  });
  expect(readFileSync(join(folder, record), 'utf8')).toBe(project[record]);
});
