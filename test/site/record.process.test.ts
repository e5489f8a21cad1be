// From runs of a small project to the verdicts that its site shows.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { digestSteps, parseRunbook, runReportSchema } from '../../runner/index.ts';
import { readRecordParts, saveRecordParts, writeRecord } from '../../scripts/verify/record.ts';
import { stepExamples } from '../../starlight/data/examples.ts';
import { readLocalRuns } from '../../starlight/data/last-report.ts';
import { combineTests } from '../../starlight/data/page-tests.ts';
import { readRecord } from '../../starlight/data/record.ts';
import { runCli } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';
import { disk, docs, guestProject, queue } from './support/guest-project.ts';

const [report, record] = ['.runbook/report.json', 'runbook-record.json'];
const [diskFile, queueFile] = [`${docs}/ops/disk.md`, `${docs}/ops/queue.md`];

async function runAll(files: Readonly<Record<string, string>> = {}): Promise<string> {
  const root = await scratchFolder({ ...guestProject, ...files });
  const { exitCode, stdout, stderr } = await runCli(root, [
    'run',
    docs,
    '--reuse',
    '--report',
    report,
  ]);
  expect(exitCode, stdout + stderr).toBe(0);
  return root;
}

function showRecord(root: string, text: string) {
  const { runbook } = parseRunbook({ path: queueFile, text });
  const page = { ...runbook, digest: digestSteps(runbook), stepIds: new Set(['see']) };
  const { verdict, current } = combineTests(undefined, readRecord(record, root), page);
  return { verdict, example: stepExamples(current, page).get('see')?.output };
}

test('a record, also of reused verdicts, outlives new prose and headings but not a new command', async () => {
  const root = await runAll();
  await runCli(root, ['run', docs, '--reuse', '--report', report]);
  expect((await runCli(root, ['record', report])).stdout).toContain('2 runs (2 passed)');
  expect(readFileSync(join(root, record), 'utf8')).toContain('"end":"fixed"');
  expect(
    showRecord(
      root,
      queue.replace('Never', 'New text.\n\nNever').replaceAll(/rain([ -])it/g, 'rain$1all'),
    ),
  ).toMatchObject({
    verdict: { kind: 'ran', word: 'passed', isRecorded: true },
    example: 'drained',
  });
  expect(showRecord(root, queue.replace('rm long', 'rm -f long'))).toMatchObject({
    verdict: { kind: 'changed' },
    example: undefined,
  });
});

test('a run of one page replaces only its verdict, and cannot be recorded', async () => {
  const root = await runAll();
  writeFileSync(join(root, diskFile), disk.replace('echo 40', 'echo none'));
  expect((await runCli(root, ['record', report])).stderr).toContain('has changed since the run');
  await runCli(root, ['run', 'missing.md', '--report', report]);
  await runCli(root, ['run', diskFile, '--report', report]);
  expect(readLocalRuns(root).map(({ file, outcome }) => [file, outcome])).toEqual([
    [queueFile, 'pass'],
    [diskFile, 'fail'],
  ]);
  expect(await runCli(root, ['record', report])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('is not a whole run'),
  });
  expect(existsSync(join(root, record))).toBe(false);
});

test('one scenario can be recorded by itself, for the demo', async () => {
  const root = await runAll();
  const scenario = Object.keys(guestProject).find((file) => file.includes('_scenarios/')) ?? '';
  await runCli(root, ['record', report, '--scenario', scenario, '--out', 'demo.json']);
  expect(readRecord('demo.json', root).map((run) => run.scenario?.file)).toEqual([scenario]);
});

test('a run of one step cannot be recorded, even in a project of one page', async () => {
  const page = disk + disk.slice(disk.indexOf('```bash')).replace('name=free', 'name=second');
  const root = await scratchFolder({
    'runbook.config.mjs': "export const config = { template: [], site: { folder: 'docs' } };",
    'docs/disk.md': page.replace(', fixture: none', ''),
  });
  await runCli(root, ['run', 'docs/disk.md', '--step', 'free', '--report', report]);
  expect(await runCli(root, ['record', report])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('step `second` of `docs/disk.md` was not part of it'),
  });
});

test.for(['"$PWD"', '"pass""word=hunter22"'])(
  'output with %s stays out of the record',
  async (word) => {
    const root = await runAll({ [diskFile]: disk.replace('echo 40', `echo ${word} >&2; echo 40`) });
    await runCli(root, ['record', report]);
    expect(readFileSync(join(root, record), 'utf8').match(/(?<="output":")[^"]*/g)).toEqual([
      'long',
      '',
      'drained',
    ]);
  },
);

test('the full run writes the record from saved parts, once it has them all', async () => {
  const root = await runAll();
  const whole = runReportSchema.parse(JSON.parse(readFileSync(join(root, report), 'utf8')));
  const ids = whole.runbooks.map((run) => (run.scenario ?? run).file);
  const written = whole.runbooks.map((run) => {
    saveRecordParts({ ...whole, runbooks: [run] }, root);
    writeRecord({ file: join(root, record), hosts: 'machine' }, readRecordParts(ids, root), ids);
    return existsSync(join(root, record));
  });
  expect(written).toEqual([false, true]);
  expect(showRecord(root, queue).example).toBe('drained');
});
