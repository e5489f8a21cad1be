// A page whose copy of a shared section lacks steps of its source does not run unattended.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Catalog } from '../../../runner/servers/mcp/catalog.ts';
import type { Io } from '../../../runner/system/io.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { check, effect, fence } from './live-page.ts';
import { noTemplate, page, readIfThere, runCli } from './run-cli.ts';

const guard = check('guard', 'replica');
const copy = (text = '', source = '_shared/guard.md') =>
  `<!-- shared: ${source} -->\n\n${text}<!-- /shared -->\n\n`;
const below = copy('', '../_shared/guard.md');
const change = effect('wipe') + check('look', 'ok');
const project = (files: Record<string, string>) =>
  scratchFolder({ 'runbook.config.mjs': noTemplate, '_shared/guard.md': guard, ...files });

test.for<[string, Record<string, string>]>([
  ['the page', { 'p.md': page(copy() + change) }],
  ['an expectation', { 'p.md': page(copy(check('guard', 'replica', '<word>')) + change) }],
  [
    'a linked page',
    {
      'p.md': page(
        `${fence('bash risk=read-only', 'echo bad')}| If it reports | Then |\n| --- | --- |\n| \`bad\` | Continue with [it](q.md) |\n`,
      ),
      'q.md': page(copy() + change),
    },
  ],
  [
    'a fixture',
    {
      'p.md': page(change, '  fixture: f\n'),
      '_fixtures/f.md': `---\ntitle: F\nfixture: {}\n---\n\n## Setup\n\n${below}${check('up', 'ok')}`,
    },
  ],
  [
    'a scenario',
    {
      'p.md': page(change),
      '_scenarios/s.md': `---\ntitle: S\nscenario: { page: ../p.md }\n---\n\n## Outcome\n\n${below}${check('up', 'ok')}`,
    },
  ],
])('an old copy in %s stops the run until `check --fix`', async ([, files]) => {
  const cwd = await project(files);
  expect(await runCli(cwd, ['run', 'p.md'])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('check/shared-section'),
  });
  expect(readIfThere(join(cwd, 'effects'))).toBeUndefined();
  expect((await runCli(cwd, ['check', 'p.md'])).stdout).toContain('1 error');
  await runCli(cwd, ['check', '--fix', 'p.md']);
  expect((await runCli(cwd, ['run', 'p.md'])).exitCode).toBe(0);
});

test.for([
  ['other prose', copy(`Old words.\n\n${guard}`), 0],
  ['no source at hand', copy(guard, 'gone.md'), 0],
  ['neither content nor source', copy('', 'gone.md'), 2],
] as const)('a run names a copy with %s', async ([, text, exitCode]) => {
  expect(
    await runCli(await project({ 'p.md': page(text + change) }), ['run', 'p.md']),
  ).toMatchObject({
    exitCode,
    stderr: expect.stringContaining('check/shared-section'),
  });
});

test('an assistant cannot open a page with an old copy', async () => {
  const cwd = await project({ 'p.md': page(copy() + change) });
  const catalog = new Catalog(['p.md'], { isLive: true }, { cwd, env: {} } as Io);
  await expect(catalog.open('p.md')).rejects.toThrow('differs from `_shared/guard.md`');
});
