// A scenario that accepts several ends cannot fall back to a worse one unnoticed.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProject, decide, does } from './one-scenario.ts';
import { runCli } from './run-cli.ts';

const config = `export const config = {
  template: [], local: true,
  record: 'record.json',
  site: { folder: '.' },
  rules: { 'check/unverified-change': 'off' },
};`;

/** The page fixes the cause as long as the file `ability` says so, and otherwise hands over. */
async function recordFix() {
  const body =
    decide('cat ability', '`unable` | Stop: db-1 is down |\n| `able` | Continue') +
    does('echo up >state');
  const { folder, runPage } = await createProject(body, {
    keys: 'ends: [fixed, handed-over], names: [$HIT]',
    files: { 'runbook.config.mjs': config, ability: 'able' },
  });
  const record = async () => {
    const { exitCode, stderr } = await runCli(folder, [
      'record',
      'report.json',
      '--out',
      'record.json',
    ]);
    expect(exitCode, stderr).toBe(0);
  };
  expect((await runPage()).run.end).toBe('fixed');
  await record();
  writeFileSync(join(folder, 'ability'), 'unable');
  return { folder, runPage, record };
}

test('a worse end fails until somebody accepts it', async () => {
  const { folder, runPage } = await recordFix();
  const { run, screen } = await runPage();
  expect(run).toMatchObject({ outcome: 'fail', end: 'handed-over', recordedEnd: 'fixed' });
  expect(screen).toContain('which is worse than the recorded `fixed`');
  expect(screen).toContain('`--accept-ends`');

  expect((await runPage('--accept-ends')).screen).toContain(
    'Accepted `handed-over` in place of `fixed`',
  );
  expect(readFileSync(join(folder, 'record.json'), 'utf8')).toContain('"end":"handed-over"');
  expect((await runPage()).run.outcome).toBe('pass');
});

test('writing the record again does not accept a worse end', async () => {
  const { runPage, record } = await recordFix();
  await runPage();
  await record();
  expect((await runPage()).run).toMatchObject({ outcome: 'fail', recordedEnd: 'fixed' });
});

test('a verdict from before the record is not reused if its end is worse', async () => {
  const { folder, runPage } = await recordFix();
  const recorded = readFileSync(join(folder, 'record.json'));
  await runPage('--accept-ends');
  expect((await runPage('--reuse')).run.reused).toBe(true);
  writeFileSync(join(folder, 'record.json'), recorded);
  expect((await runPage('--reuse')).run.outcome).toBe('fail');
});

test('another seed draws another system, which may end differently', async () => {
  const { runPage } = await recordFix();
  expect((await runPage('--seed', '7')).run.outcome).toBe('pass');
});

test('a damaged record stops the run before it begins', async () => {
  const { folder } = await recordFix();
  writeFileSync(join(folder, 'record.json'), '<<<<<<< HEAD');
  const { exitCode, stderr } = await runCli(folder, ['run', 'a.md']);
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining('`record.json`')]);
});

test('`--accept-ends` says what it lacks', async () => {
  const { folder } = await createProject(does('echo up >state'));
  const { exitCode, stderr } = await runCli(folder, ['run', 'a.md', '--accept-ends']);
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining('set `record`')]);
});
