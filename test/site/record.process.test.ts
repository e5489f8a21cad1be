// From runs of a small project to the verdicts that its site shows.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseRecord, parseRunbook, readResults } from '../../runner/index.ts';
import { stepExamples } from '../../starlight/data/examples.ts';
import { summarizePage } from '../../starlight/data/page-summary.ts';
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

/** Returns what the site says about a page. With `text`, the page is edited first. */
async function showPage(root: string, file: string, text?: string) {
  if (text !== undefined) writeFileSync(join(root, file), text);
  const { runbook } = parseRunbook({ path: file, text: readFileSync(join(root, file)) });
  const results = await readResults(docs, { cwd: root, env: process.env }, record);
  const summary = summarizePage(results, runbook);
  return {
    verdict: summary.verdict,
    words: describePageTests(summary, { wording: english, system: undefined }),
    examples: Object.fromEntries(
      [...stepExamples(summary, runbook)].map(([id, { output }]) => [id, output]),
    ),
    failures: summary.failures,
  };
}

/** Leaves the results of a fresh clone: the committed record, and none of its own. */
async function commitRecord(root: string): Promise<void> {
  expect(await runCli(root, ['record'])).toMatchObject({ exitCode: 0 });
  rmSync(join(root, '.runbook'), { recursive: true });
}

test('a record outlives new prose and headings, and a new command takes only its own example', async () => {
  const root = await runAll();
  await commitRecord(root);
  const prose = queue
    .replace('Never', 'New text.\n\nNever')
    .replaceAll(/rain([ -])it/g, 'rain$1all');
  expect(await showPage(root, queueFile, prose)).toMatchObject({
    verdict: 'passed',
    examples: { see: 'drained' },
  });
  const edited = await showPage(root, queueFile, queue.replace('test ! -e', 'test ! -f'));
  expect(edited.verdict).toBe('outdated');
  expect(edited.words).toContain('changes to its steps. One step is not tested.');
  expect(edited.examples).toEqual({ look: 'long', drain: '' });
});

test('a verdict names its fixture by the title, until that fixture is another', async () => {
  const root = await runAll();
  expect((await showPage(root, diskFile)).words).toContain('against “Nothing”.');
  const path = join(root, 'src/content/_fixtures/none.md');
  const real = readFileSync(path, 'utf8').replace('Nothing', 'The real cloud');
  writeFileSync(path, real.replace('true', 'echo started'));
  expect((await showPage(root, diskFile)).words).not.toContain('The real cloud');
});

test('a failure without a report outranks the committed pass, and names its step', async () => {
  const text = disk.replace(
    'echo 40 free',
    'if [ -e broken ]; then echo none; else echo 40 free; fi',
  );
  const root = await runAll({ [diskFile]: text });
  await commitRecord(root);
  writeFileSync(join(root, 'broken'), '');
  expect(await runCli(root, ['run', diskFile])).toMatchObject({ exitCode: 1 });
  expect(await showPage(root, diskFile)).toMatchObject({
    verdict: 'failed',
    failures: [{ file: diskFile, step: 'free' }],
  });
  expect(await showPage(root, queueFile)).toMatchObject({ verdict: 'passed' });
});

test('an edit of the fixture makes a page outdated, and keeps its examples', async () => {
  const root = await runAll();
  const fixture = 'src/content/_fixtures/none.md';
  writeFileSync(join(root, fixture), `${guestProject[fixture]}`.replace('true', 'echo new'));
  expect(await showPage(root, diskFile)).toMatchObject({
    verdict: 'outdated',
    words: expect.stringContaining('changes to the setup of the test system'),
    examples: { free: '40 free' },
  });
});

test('one scenario can be recorded by itself, for the demo', async () => {
  const root = await runAll();
  const scenario = Object.keys(guestProject).find((file) => file.includes('_scenarios/')) ?? '';
  await runCli(root, ['record', report, '--scenario', scenario, '--out', 'demo.json']);
  const runs = parseRecord('demo.json', readFileSync(join(root, 'demo.json'), 'utf8'));
  expect(runs.map((run) => run.scenario?.file)).toEqual([scenario]);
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
    'short',
  ]);
  const text = readFileSync(join(root, record), 'utf8');
  expect([text.includes(root), text.includes('hunter22')]).toEqual([false, false]);
});

test('a right edit of an expectation keeps the verdict and the example, and is not shown as run', async () => {
  const root = await runAll();
  await commitRecord(root);
  expect(await showPage(root, queueFile, queue.replace('\ndrained\n', '\n<word>\n'))).toMatchObject(
    {
      words: expect.stringMatching(
        /^This page passed .* It has been edited since.* has not been run/,
      ),
      examples: { see: 'drained' },
    },
  );
  const wrong = await showPage(root, queueFile, queue.replace('\ndrained\n', '\nemptied\n'));
  expect(wrong.verdict).toBe('outdated');
  expect(wrong.examples).not.toHaveProperty('see');
});

test('a corrected word keeps the verdict of a run that was never committed', async () => {
  const root = await runAll();
  const { words } = await showPage(root, queueFile, queue.replace('Never use', 'Do not use'));
  expect(words).toMatch(/^This page passed its tests/);
  expect(words).not.toContain('edited');
});

test('a page with a skipped step has passed, and says that the step was not tested', async () => {
  const text = `${disk}\n\`\`\`bash name=offline risk=read-only skip="needs a disk"\nls /data\n\`\`\`\n`;
  const root = await runAll({ [diskFile]: text });
  expect((await showPage(root, diskFile)).words).toMatch(
    /^This page passed .* One step is marked to be skipped/,
  );
});

test('a pass after a retry shows in the record, and on the page', async () => {
  const text = disk.replace('echo 40 free', '[ -e tried ] && echo 40 free; touch tried');
  const root = await scratchFolder({ ...guestProject, [diskFile]: text });
  await runCli(root, ['run', diskFile, '--retry', '1']);
  await commitRecord(root);
  expect((await showPage(root, diskFile)).words).toContain('One run passed only after a retry.');
});
