// Rules that protect nobody do not stop a run.
import { expect, test } from 'vitest';
import { block } from '../../support/judge-page.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from './run-cli.ts';

const printing = (code: string, output: string) =>
  `${block('bash risk=read-only', code)}\n${block('text expect', output)}`;

test('a change without a check fails `check`, but a live run goes on', async () => {
  const root = await scratchFolder({
    'runbook.config.mjs': "export const config = { targets: { here: { policy: 'open' } } };",
    'page.md': `---\nrunbook: true\n---\n\n${block('bash risk=mutating', 'touch flag')}`,
  });
  expect(await runCli(root, ['check', 'page.md'])).toMatchObject({ exitCode: 2 });
  expect(await runCli(root, ['run', 'page.md', '--target', 'here'])).toMatchObject({ exitCode: 0 });
});

test('an export of the fixture fills a parameter, unless the scenario gives another value', async () => {
  const scenario = (keys: string, seen: string) =>
    `---\nscenario: { fixture: shop, page: ../page.md${keys} }\n---\n\n## Cause\n\n${block('bash', 'true')}\n## Outcome\n\n${printing('cat seen', seen)}`;
  const root = await scratchFolder({
    'runbook.config.mjs': "export const config = { folder: 'new' };",
    'docs/_fixtures/shop.md': `---\nfixture: { exports: [SHOP] }\n---\n\n## Setup\n\n${printing('echo shop-1', '<SHOP>')}`,
    'docs/page.md': `---\nrunbook: { fixture: shop, parameters: { SHOP: { description: A shop. } } }\n---\n\n${block('bash risk=mutating', 'echo "$SHOP" >seen')}\n${printing('cat seen', '<$SHOP>')}`,
    'docs/_scenarios/exported.md': scenario('', 'shop-1'),
    'docs/_scenarios/given.md': scenario(', parameters: { SHOP: shop-2 }', 'shop-2'),
  });
  for (const command of ['run', 'judge']) {
    const { exitCode, stdout, stderr } = await runCli(root, [command, 'docs']);
    expect(exitCode, stdout + stderr).toBe(0);
  }
});

test('a failure says so if a line differs only in its indentation', async () => {
  const root = await scratchFolder({
    'page.md': `---\nrunbook: true\n---\n\n${printing("printf 'a\\n    Running: Yes\\nb\\n'", '...\nRunning: Yes\n...')}`,
  });
  expect(await runCli(root, ['run', 'page.md'])).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('indentation of `Running: Yes`: it begins in column 5'),
  });
});
