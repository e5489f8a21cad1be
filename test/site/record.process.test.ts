// From runs of a small project to the verdicts that its site shows.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { digestSteps, parseRunbook } from '../../runner/index.ts';
import { stepExamples } from '../../starlight/data/examples.ts';
import { readLocalRuns } from '../../starlight/data/last-report.ts';
import { combineTests } from '../../starlight/data/page-tests.ts';
import { readJudgedRecord, readRecord } from '../../starlight/data/record.ts';
import { english } from '../../starlight/labels/translate.ts';
import { describePageTests } from '../../starlight/text/test-summary.ts';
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

test('a run of one page replaces only its verdict, also in the record', async () => {
  const root = await runAll();
  await runCli(root, ['record', report]);
  writeFileSync(join(root, diskFile), disk.replace('echo 40', 'echo none'));
  expect((await runCli(root, ['record', report])).stderr).toContain('has changed since the run');
  await runCli(root, ['run', 'missing.md', '--report', report]);
  await runCli(root, ['run', diskFile, '--report', report]);
  expect(readLocalRuns(root).map(({ file, outcome }) => [file, outcome])).toEqual([
    [queueFile, 'pass'],
    [diskFile, 'fail'],
  ]);
  expect((await runCli(root, ['record', report])).stdout).toContain('beside 1 earlier run');
  expect(readRecord(record, root).map(({ file, outcome }) => [file, outcome])).toEqual([
    [diskFile, 'fail'],
    [queueFile, 'pass'],
  ]);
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
    'runbook.config.mjs':
      "export const config = { template: [], local: true, site: { folder: 'docs' } };",
    'docs/disk.md': page.replace(', fixture: none', ''),
  });
  await runCli(root, ['run', 'docs/disk.md', '--step', 'free', '--report', report]);
  expect(await runCli(root, ['record', report])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('step `second` of `docs/disk.md` was not part of it'),
  });
});

test.for([
  { word: '"$PWD"', examples: [] },
  { word: '"pass""word=hunter22"', examples: ['password=[masked]\\n40 free'] },
])('what `echo $word` prints stays out of the record', async ({ word, examples }) => {
  const root = await runAll({ [diskFile]: disk.replace('echo 40', `echo ${word} >&2; echo 40`) });
  await runCli(root, ['record', report]);
  expect(readFileSync(join(root, record), 'utf8').match(/(?<="output":")[^"]*/g)).toEqual([
    ...examples,
    'long',
    '',
    'drained',
  ]);
  const text = readFileSync(join(root, record), 'utf8');
  expect([text.includes(root), text.includes('hunter22')]).toEqual([false, false]);
});

async function showEdited(root: string, text: string) {
  writeFileSync(join(root, queueFile), text);
  const { runbook } = parseRunbook({ path: queueFile, text });
  const page = { ...runbook, digest: digestSteps(runbook), stepIds: new Set(['see']) };
  const recorded = await readJudgedRecord(record, { root, folder: docs, configFolder: root });
  const local = { runbooks: readLocalRuns(root) };
  const tests = combineTests(local, recorded, page);
  return {
    words: describePageTests(tests, queueFile, { wording: english, system: undefined }),
    example: stepExamples(tests.current, page).get('see')?.output,
  };
}

test('a right edit of an expectation keeps the verdict and the example, and is not shown as run', async () => {
  const root = await runAll();
  await runCli(root, ['record', report]);
  expect(await showEdited(root, queue.replace('\ndrained\n', '\n<word>\n'))).toEqual({
    words: expect.stringMatching(
      /^This page passed .* It has been edited since.* has not been run/,
    ),
    example: 'drained',
  });
  expect(await showEdited(root, queue.replace('\ndrained\n', '\nemptied\n'))).toEqual({
    words: expect.stringContaining('Its steps have changed'),
    example: undefined,
  });
});

test('a corrected word keeps the verdict of a run that was never recorded', async () => {
  const { words } = await showEdited(await runAll(), queue.replace('Never use', 'Do not use'));
  expect(words).toMatch(/^This page passed its tests/);
  expect(words).not.toContain('edited');
});

test('a page with a skipped step has passed, and says that the step was not tested', async () => {
  const text = `${disk}\n\`\`\`bash name=offline risk=read-only skip="needs a disk"\nls /data\n\`\`\`\n`;
  const root = await runAll({ [diskFile]: text });
  const { runbook } = parseRunbook({ path: diskFile, text });
  const page = { ...runbook, digest: digestSteps(runbook), stepIds: new Set(['free', 'offline']) };
  const tests = combineTests({ runbooks: readLocalRuns(root) }, [], page);
  expect(describePageTests(tests, diskFile, { wording: english, system: undefined })).toMatch(
    /^This page passed .* One step is marked to be skipped/,
  );
});

test('a pass after a retry shows in the record, and on the page', async () => {
  const text = disk.replace('echo 40 free', '[ -e tried ] && echo 40 free; touch tried');
  const root = await scratchFolder({ ...guestProject, [diskFile]: text });
  await runCli(root, ['run', diskFile, '--retry', '1', '--report', report]);
  await runCli(root, ['record', report]);
  const { runbook } = parseRunbook({ path: diskFile, text });
  const page = { ...runbook, digest: digestSteps(runbook), stepIds: new Set(['free']) };
  const tests = combineTests(undefined, readRecord(record, root), page);
  expect(describePageTests(tests, diskFile, { wording: english, system: undefined })).toContain(
    'One run passed only after a retry.',
  );
});
