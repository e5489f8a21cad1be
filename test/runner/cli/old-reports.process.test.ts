// @module-tag full
// The report of an earlier run is never taken for that of a run that wrote none.
import { lstatSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { page, readIfThere, runCli } from './run-cli.ts';

const text = page(
  '## Steps\n\n```bash risk=mutating\ntrue\n```\n\n```bash\nls out\n```\n\n```text expect\n```\n',
);
const files = {
  'a.md': text,
  'wrong.md': text.replace('risk=', 'rsk='),
  'broken.mjs': 'export const config = {',
  'runbook.config.mjs':
    "export const config = { template: [], local: true, targets: { live: { policy: 'production' } } };",
  'out/r.xml': 'green',
  'out/r.json': 'green',
  'out/r.md': 'green',
};
const reports = '--reporter junit:out/r.xml --report=out/r.json --reporter=markdown:out/r.md';

test.for([
  ['the policy', 'run a.md --target live'],
  ['an unknown target', 'run a.md --target other'],
  ['a broken config', 'run a.md --config broken.mjs'],
  ['a mistake in the page', 'run wrong.md'],
  ['a missing page', 'run missing.md'],
  ['an unknown option', 'run a.md --quickly'],
  ['an invalid value', 'run a.md --jobs many'],
  ['a second report on standard output', 'run a.md --json --reporter tap'],
  ['a missing part', 'merge missing.json'],
])('no report stays after a refusal for %s', async ([, args]) => {
  const folder = await scratchFolder(files);
  expect(await runCli(folder, `${args} ${reports}`.split(' '))).toMatchObject({ exitCode: 2 });
  expect(readdirSync(join(folder, 'out'))).toEqual([]);
});

test('the old report is gone while the steps run, and the new one stays whatever it says', async () => {
  const folder = await scratchFolder({
    ...files,
    'b.md': page('## Steps\n\n```bash\nfalse\n```\n'),
  });
  await runCli(folder, `run a.md b.md ${reports}`.split(' '));
  expect(JSON.parse(readIfThere(join(folder, 'out/r.json')) ?? '').runbooks).toMatchObject([
    { outcome: 'pass' },
    { outcome: 'fail' },
  ]);
});

test('a link to an old report stays, and leads to nothing of it', async () => {
  const folder = await scratchFolder(files);
  symlinkSync('out/r.xml', join(folder, 'link'));
  await runCli(folder, ['run', 'missing.md', '--reporter', 'junit:link']);
  expect(lstatSync(join(folder, 'link')).isSymbolicLink()).toBe(true);
  expect(readIfThere(join(folder, 'link'))).toBe('');
});

test('the help removes nothing, and neither does an option whose value was forgotten', async () => {
  const folder = await scratchFolder(files);
  await runCli(folder, ['run', '--report', 'out/r.json', '--help']);
  await runCli(folder, ['run', '--report', 'a.md']);
  expect(readIfThere(join(folder, 'out/r.json'))).toBe('green');
  expect(readIfThere(join(folder, 'a.md'))).toBe(text);
});
