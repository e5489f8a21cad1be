// Files of similar tools become pages that say the same, or a note says what they do not say any more.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { noTemplate, readIfThere, runCli } from '../../cli/run-cli.ts';

const cram = `A greeting:

  $ greet() {
  >   echo "hello, $1"
  > }
  $ greet you
  hello, you

Marks:

  $ printf 'took 12 ms\\n<b> *\\n...\\n'; echo oops >&2
  took \\d+ ms (re)
  <b> \\* (glob)
  ...
  oops
  $ echo 2026-01-05; exit_with() { return $1; }; exit_with 3
  \\d{4}-\\d\\d-\\d\\d (re)
  [3]
`;
const scrut = `---
shell: bash
---
# Sizes

\`\`\`scrut
# how much
$ printf '%s\\n' one two three
> echo aside >&2
one
t* (glob+)
\`\`\`
`;
const runme = `# Build it

\`\`\`sh {"name":"Build All","interactive":"false",}
echo built
\`\`\`

\`\`\`sh { name=edit interactive=true }
vi notes
\`\`\`

\`\`\`text
$ not a shell
\`\`\`
`;

test('cram, scrut and runme files run as pages', async () => {
  const folder = await scratchFolder({
    'greet.t': cram,
    'sizes.md': scrut,
    'build.md': runme.replace('text\\n$', 'text\\n>'),
    'runbook.config.mjs': noTemplate,
  });
  const files = ['greet.t', 'sizes.md', 'build.md'];
  const imported = await runCli(folder, ['import', ...files, '--to', 'pages']);
  expect(imported.exitCode).toBe(0);
  expect(imported.stderr.split('\n')).toEqual([
    'greet.t:17: `\\d{4}-\\d\\d-\\d\\d (re)` became `<any>`, which matches any text',
    'sizes.md:11: `t* (glob+)` became `...`, which matches any lines',
    '',
  ]);
  expect(await runCli(folder, ['check', 'pages'])).toMatchObject({ exitCode: 0 });
  const run = await runCli(folder, ['run', 'pages', '--json']);
  const { runbooks } = JSON.parse(run.stdout);
  const verdicts = runbooks.map(
    ({ file, steps }: { file: string; steps: { id: string; outcome: string }[] }) =>
      `${file}: ${steps.map(({ id, outcome }) => `${id} ${outcome}`).join(', ')}`,
  );
  expect(verdicts).toEqual([
    'pages/build.md: build-all pass, edit skip',
    'pages/greet.md: step-1 pass, step-2 pass, step-3 pass, step-4 pass',
    'pages/sizes.md: step-1 pass',
  ]);
});

test('nothing is written over, and one file is printed', async () => {
  const folder = await scratchFolder({ 'greet.t': cram, 'pages/greet.md': 'mine' });
  const again = await runCli(folder, ['import', 'greet.t', '--to', 'pages']);
  expect(again).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('already exists') });
  expect(readIfThere(join(folder, 'pages/greet.md'))).toBe('mine');
  const printed = await runCli(folder, ['import', 'greet.t']);
  expect(printed.stdout).toMatch(/^---\ntitle: greet\nrunbook:\n/);
  expect(readdirSync(folder).toSorted()).toEqual(['greet.t', 'pages']);
  expect(await runCli(folder, ['import', 'greet.t', 'greet.t'])).toMatchObject({ exitCode: 2 });
});
