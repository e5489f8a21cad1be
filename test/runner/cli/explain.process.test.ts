import { expect, test } from 'vitest';
import { runCli, spawnCli } from './run-cli.ts';

test('every guide that is listed can be read', async () => {
  // The bundle finds the guides by another path than the sources.
  const { stdout } = await spawnCli('/', ['explain']);
  const names = [...stdout.matchAll(/^([a-z-]+) {2,}\S/gm)].map(([, name = '']) => name);
  expect(names.length).toBeGreaterThan(9);
  for (const name of names) {
    const { exitCode, stdout: text } = await runCli('/', ['explain', name]);
    expect([name, exitCode, text]).toEqual([name, 0, expect.stringMatching(/^# \S.*\n\n[^<]/)]);
  }
});

test.each([
  ['use-it-anywhere', 'write-a-runbook'],
  ['tabs-and-shared-sections', 'parameters'],
  ['waiting-and-background', 'expectations'],
  ['updating-samples', 'test-an-edit'],
  ['vacuity', 'audit'],
  ['real-machines', 'labs'],
  ['training', 'drills'],
  ['what-changed', 'read-the-evidence'],
])('the earlier name %s prints the guide %s', async (earlier, name) => {
  const { stdout } = await runCli('/', ['explain', name]);
  expect(await runCli('/', ['explain', earlier])).toEqual({ exitCode: 0, stdout, stderr: '' });
});

test('the code of a diagnostic leads to its meaning and how to fix it', async () => {
  const { exitCode, stdout } = await spawnCli('/', ['explain', 'parse/unclosed-fence']);
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/^# parse\/unclosed-fence\n\n\*\*Error\.\*\* [\s\S]*## How to fix it/);
});

test.each([
  ['runbok-format', 'did you mean `runbook-format`?'],
  ['parse/unclosed-fenc', 'did you mean `parse/unclosed-fence`?'],
  ['../../package', '`runbook explain` lists the guides'],
])('%s is no subject, and the nearest one is named', async (subject, hint) => {
  expect(await runCli('/', ['explain', subject])).toEqual({
    exitCode: 2,
    stdout: '',
    stderr: `error: Unexpected subject \`${subject}\`, expected a guide or a diagnostic code\nhint: ${hint}\n`,
  });
});
