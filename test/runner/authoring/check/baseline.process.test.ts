// A baseline excuses the findings that it was written for, wherever `check` runs, and no others.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { noTemplate, runCli } from '../../cli/run-cli.ts';

const facts = '{ risk: low, duration: 1m, prerequisites: [], rollback: None., local: true }';
const step = (code: string, words = '') =>
  `\n\`\`\`bash risk=read-only ${words}\n${code}\n\`\`\`\n`;
const page = (...steps: string[]) => `---\ntitle: A\nrunbook: ${facts}\n---\n${steps.join('')}`;
const [first, second] = [step('one'), step('two', 'name=two')];

interface Entry {
  readonly file: string;
  readonly message: string;
}

async function writeBaseline(isOld: boolean, edit = (entry: Entry) => entry) {
  const root = await scratchFolder({
    '.git/HEAD': '',
    'runbook.config.mjs': noTemplate,
    'docs/a.md': page(first, second),
  });
  const document = JSON.parse((await runCli(root, ['check', 'docs', '--json'])).stdout);
  expect(document.warnings).toBe(2);
  const diagnostics = document.diagnostics.map((entry: Entry) =>
    edit({ ...entry, ...(isOld && { fingerprint: undefined, repositoryPath: undefined }) }),
  );
  const baseline = join(root, 'known.json');
  writeFileSync(baseline, JSON.stringify({ ...document, diagnostics }));
  const options = ['--baseline', baseline, '--config', join(root, 'runbook.config.mjs')];
  const check = async (path = 'docs', cwd = root) => {
    const { stdout, stderr } = await runCli(cwd, ['check', path, '--json', ...options]);
    const found: readonly Entry[] = JSON.parse(stdout).diagnostics;
    return { messages: found.map(({ message }) => message), stderr };
  };
  const rewrite = (text: string, name = 'docs/a.md') => writeFileSync(join(root, name), text);
  return { root, check, rewrite };
}

describe.for([
  ['with fingerprints', false],
  ['of an earlier version', true],
] as const)('a baseline %s', ([, isOld]) => {
  test('applies from any folder', async () => {
    const { root, check } = await writeBaseline(isOld);
    expect((await check('.', join(root, 'docs'))).messages).toEqual([]);
    expect((await check(join(root, 'docs'), await scratchFolder())).messages).toEqual([]);
  });

  test.for(['a.md', '/builds/other/docs/a.md'])(
    'applies if it was written for %s',
    async (file) => {
      const { check } = await writeBaseline(isOld, (entry) => ({ ...entry, file }));
      expect((await check()).messages).toEqual([]);
    },
  );

  test('survives reworded messages and a step that is added above', async () => {
    const reword = (entry: Entry) => ({ ...entry, message: `Once: ${entry.message}` });
    const { check, rewrite } = await writeBaseline(isOld, reword);
    rewrite(page('\n```bash risk=read-only\nls\n```\n', first, second));
    expect((await check()).messages).toEqual([]);
  });

  test('excuses neither another step in the place of a fixed one, nor a copy of the page', async () => {
    const { check, rewrite } = await writeBaseline(isOld);
    rewrite(page(first, step('three', 'name=three')));
    rewrite(page(second), 'docs/b.md');
    expect(await check()).toMatchObject({
      messages: [expect.stringContaining('`three`'), expect.stringContaining('`two`')],
      stderr: expect.stringContaining('Fixed since then: 1.'),
    });
  });
});

test('a baseline follows a renamed page and a renamed step, and reports the step that is new', async () => {
  const { root, check, rewrite } = await writeBaseline(false);
  rewrite(page(step('new'), first, step('two', 'name=other')));
  renameSync(join(root, 'docs/a.md'), join(root, 'docs/b.md'));
  expect((await check()).messages).toEqual([expect.stringContaining('`step-1`')]);
});

test('a baseline survives the edit of a command, but does not move from a fixed step to a new one', async () => {
  const { check, rewrite } = await writeBaseline(false);
  rewrite(page(step('one --more'), second));
  expect((await check()).messages).toEqual([]);
  rewrite(page(step('new'), step('one', 'skip="slow"'), second));
  expect((await check()).messages).toEqual([expect.stringContaining('`step-1`')]);
});

test('only a baseline of an earlier version excuses a check that it could not know', async () => {
  for (const isOld of [true, false]) {
    const { root, check, rewrite } = await writeBaseline(isOld);
    const text = readFileSync(join(root, 'docs/a.md'), 'utf8');
    rewrite(text.replace('None.', 'Describe here how to undo the changes.'));
    expect((await check()).messages).toHaveLength(isOld ? 0 : 1);
  }
});
