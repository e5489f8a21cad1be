// @module-tag full
// Files in other encodings, of unusual depth and in other folders, and a host with little room.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { cliEnvironment, main, node, noTemplate, page, spawnCli } from './run-cli.ts';

const text = page('## Steps\n\n```bash\necho "$CITY"\n```\n\n```text expect\nKöln\n```\n');
const config = "export const config = {\n  template: [], local: true, env: { CITY: 'Köln' } };\n";
const utf16 = (source: string): Buffer => Buffer.from(source, 'utf16le');

test.for([
  ['Latin-1', Buffer.from(config, 'latin1')],
  ['UTF-16', utf16(`\ufeff${config}`)],
  ['big-endian UTF-16', utf16(`\ufeff${config}`).swap16()],
  ['UTF-16 without a mark', utf16(config)],
] as const)('a config in %s is refused', async ([, bytes]) => {
  const folder = await scratchFolder({ 'a.md': text });
  writeFileSync(join(folder, 'runbook.config.mjs'), bytes);
  const { exitCode, stderr } = await spawnCli(folder, ['run', 'a.md']);
  expect(stderr).toContain('Unexpected encoding of `runbook.config.mjs`, expected UTF-8');
  expect(exitCode).toBe(2);
});

test.for(['mjs', 'ts'])('a config in `.%s` may begin with a byte order mark', async (extension) => {
  const name = `runbook.config.${extension}`;
  const folder = await scratchFolder({ 'a.md': text, [name]: `\ufeff${config}` });
  expect(await spawnCli(folder, ['run', 'a.md'])).toMatchObject({ exitCode: 0 });
});

test('an alert may be nested to any depth', async () => {
  const alert = `${'{"data":'.repeat(50_000)}{"alerts":[{"labels":{}}]}${'}'.repeat(50_000)}`;
  const folder = await scratchFolder({ 'a.md': text, 'runbook.config.mjs': config, alert });
  expect(await spawnCli(folder, ['run', 'a.md', '--alert', 'alert'])).toMatchObject({
    exitCode: 0,
  });
});

test.for([
  ['a repository', '.git/HEAD'],
  ['the workspace of a GitHub job', 'README'],
] as const)('paths in SARIF begin at the root of %s', async ([, marker]) => {
  const folder = await scratchFolder({
    [marker]: '',
    'team/docs/a.md': text.replace('bash', 'bash timout=5s'),
    'team/runbook.config.mjs': noTemplate,
  });
  const env = marker === 'README' ? { GITHUB_WORKSPACE: folder } : {};
  const { stdout } = await spawnCli(join(folder, 'team'), ['check', 'docs', '--sarif'], env);
  const [{ physicalLocation }] = JSON.parse(stdout).runs[0].results[0].locations;
  expect(physicalLocation.artifactLocation.uri).toBe('team/docs/a.md');
});

test.runIf(process.platform === 'linux')(
  'jq filters are judged under a limit on the address space',
  async () => {
    const folder = await scratchFolder({
      'a.md': page('## Steps\n\n```bash\necho {}\n```\n\n```jq expect\n. == {}\n. == 1\n```\n'),
      'runbook.config.mjs': noTemplate,
    });
    const limited = ['-c', 'ulimit -v 4000000 && exec "$@"', 'sh', node, main, 'run', 'a.md'];
    const env = { ...cliEnvironment, RUNBOOK_CACHE: 'off' };
    const { exitCode, stdout } = await execa('sh', limited, { cwd: folder, env, reject: false });
    expect(stdout).toContain('Unexpected `false` from jq `. == 1`');
    expect(exitCode).toBe(1);
  },
);

test('output that is nested too deeply is refused in words', async () => {
  const folder = await scratchFolder({
    'a.md': page('## Steps\n\n```bash\ncat deep\n```\n\n```json expect\n[]\n```\n'),
    'runbook.config.mjs': noTemplate,
    deep: '['.repeat(50_000) + ']'.repeat(50_000),
  });
  expect((await spawnCli(folder, ['run', 'a.md'])).stdout).toContain('deeper than 500 levels');
});

test('import says that a page is too long to run', async () => {
  const folder = await scratchFolder({ 'a.t': `  $ yes\n${'  a line\n'.repeat(200_000)}` });
  expect(await spawnCli(folder, ['import', 'a.t'])).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('runs only with at most 1048576'),
  });
});
