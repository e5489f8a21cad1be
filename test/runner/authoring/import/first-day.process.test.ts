// Directly after an import, a team's commands pass, say little, and run nothing of the pages on its host.
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { block } from '../../../support/judge-page.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { runCli } from '../../cli/run-cli.ts';

const heading = '# <%= current_page.data.title %>';
const project = {
  'bin/aws': '#!/bin/sh\necho "$*" >>"$(dirname "$0")/../calls"\n',
  'runbook.config.mjs': `export const config = {
    path: ['bin'], site: { folder: 'docs' }, targets: { here: {} },
    requiredKeys: ['owner'], rules: { 'check/missing-undo': 'warning' },
  };`,
  'docs/own.md': `---\ntitle: Own\nrunbook: { owner: Us }\n---\n\n${block('bash risk=read-only', 'uname')}`,
  'wiki/look.html.md.erb': `---\ntitle: Look\n---\n\n${heading}\n\n${block('', 'aws rds describe-db-instances')}`,
  'wiki/wipe.md': `# Wipe\n\nSee [this](look.html#look), [that](gone.md) and ![a map](map.svg).\n\n${block('sh', 'aws s3 rb <bucket>')}`,
  'wiki/bank.md':
    '---\ntitle: Bank\nowner: Finance\nlast_reviewed_on: 2026-11-03\n---\n\nCall them.\n',
  'wiki/map.svg': `<svg viewBox="0 0 4 3" content="${'x'.repeat(1000)}"><g/></svg>`,
  'wiki/old.rst': 'Old\n===\n',
  'wiki/.drafts/new.md': '# New\n',
};

let root = '';
let printed = '';
const read = (name: string) => readFileSync(join(root, name), 'utf8');

beforeEach(async () => {
  root = await scratchFolder(project);
  chmodSync(join(root, 'bin/aws'), 0o755);
  const { exitCode, stdout } = await runCli(root, ['import', 'wiki', '--to', 'docs/team']);
  expect(exitCode).toBe(0);
  printed = stdout;
});

test('the import states only what the pages say, and names the files that it passes over', () => {
  expect(printed).toContain('1 file unconverted: wiki/old.rst\nleft out  wiki/.drafts\n');
  expect(read('docs/team/look.md')).toBe(
    `---\ntitle: Look\nrunbook:\n  tags: [imported]\n---\n\n<a id="look"></a>\n\n${block('bash risk=read-only', 'aws rds describe-db-instances').trim()}\n`,
  );
  expect(read('docs/team/wipe.md')).not.toMatch(/risk:|duration|rollback|example|# Wipe/);
  expect(read('docs/team/bank.md')).toContain('  owner: Finance\n  reviewed: 2026-11-03\n');
});

test('`check` passes with the dead link as its only finding, and shows the rest on request', async () => {
  const check = async (...args: string[]) => {
    const { exitCode, stdout, stderr } = await runCli(root, ['check', '--json', ...args]);
    const codes = JSON.parse(stdout).diagnostics.map(({ code }: { code: string }) => code);
    return { exitCode, stderr, codes };
  };
  expect(await check('docs')).toEqual({
    exitCode: 0,
    stderr: expect.stringMatching(/^note: imported pages have \d+ suggestions;.*\n$/),
    codes: ['check/dead-link'],
  });
  for (const args of [['docs', '--tag', 'imported'], ['docs/team/wipe.md']])
    expect((await check(...args)).codes).toContain('check/unknown-risk');
  writeFileSync(join(root, 'docs/team/map.svg'), project['wiki/map.svg']);
  expect(await check('docs')).toMatchObject({
    exitCode: 2,
    codes: ['check/dead-link', 'check/broken-image'],
  });
});

test('`run` and `judge` pass without the imported pages, which run only on a target', async () => {
  expect(await runCli(root, ['run', 'docs'])).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('left out 2 imported pages'),
  });
  expect(await runCli(root, ['judge', 'docs'])).toMatchObject({ exitCode: 0 });
  expect(await runCli(root, ['run', 'docs/team'])).toMatchObject({ exitCode: 3 });
  expect(existsSync(join(root, 'calls'))).toBe(false);
  const pages = ['docs/team/look.md', 'docs/team/bank.md'];
  expect(await runCli(root, ['run', ...pages, '--target', 'here'])).toMatchObject({ exitCode: 0 });
  expect(read('calls')).toBe('rds describe-db-instances\n');
});

test('a schema of scrut does not become a sample', async () => {
  writeFileSync(
    join(root, 'shape.md'),
    block('scrut', '% mode: jsonschema\n$ echo 3\ntype: number'),
  );
  const { stdout, stderr } = await runCli(root, ['import', 'shape.md']);
  expect(stderr).toContain('shape.md:2: `% mode: jsonschema`');
  expect(stdout).not.toContain('expect');
});
