// Files that a command only reads may be pipes.
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { check } from './live-page.ts';
import { main, node, noTemplate, page, startCli } from './run-cli.ts';

const facts = `  alerts: [Down]\n  parameters:\n    HOST: { description: A host., example: a, label: host }\n`;
const files = {
  'runbook.config.mjs': noTemplate,
  'a.json': '{"alertname": "Down", "host": "db-1"}',
  'p.md': page(check('look', '"$HOST"', 'db-1'), facts),
};

test.for([
  ['cat a.json | runbook run --alert /dev/stdin', 0, 'db-1'],
  ['cat a.json | runbook run --alert -', 0, 'db-1'],
  ['runbook run --alert - <a.json', 0, 'db-1'],
  ['runbook run --alert <(cat a.json)', 0, 'db-1'],
  ['cat a.json | runbook plan p.md --alert -', 0, 'db-1'],
  ['runbook run p.md --alert a.json --shard 1/1 --json | runbook merge -', 0, '1 passed'],
  ['echo Only prose. | runbook import /dev/stdin', 0, 'Only prose.'],
  ['printf "a\\nb\\n" | runbook journal -', 2, 'Unexpected line 1'],
  ['true | runbook run --alert -', 2, 'expected JSON'],
] as const)('`%s` reads its input', async ([line, exitCode, text]) => {
  const options = { cwd: await scratchFolder(files), reject: false, all: true };
  const script = `main=$1; runbook() { "$0" "$main" "$@"; }; ${line}`;
  expect(await execa('bash', ['-c', script, node, main], options)).toMatchObject({
    exitCode,
    all: expect.stringContaining(text),
  });
});

test('`/dev/stdin` may be the socket of a calling program, with more than its buffer holds', async () => {
  const input = ' '.repeat(1_000_000) + files['a.json'];
  const args = ['run', '--alert', '/dev/stdin'];
  expect((await startCli(await scratchFolder(files), args, { input })).exitCode).toBe(0);
});
