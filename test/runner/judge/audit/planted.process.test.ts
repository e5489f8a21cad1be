// A secret of a bystander must not appear in any output.
import { expect, test } from 'vitest';
import { fence } from '../../cli/live-page.ts';
import { does, runScenario } from '../../cli/one-scenario.ts';

const secret = 'Autumn-Leaves7';
const parts = { keys: `planted: [${secret}]`, files: { crontab: `mysqladmin -p${secret} ping` } };
const fix = does('echo up >state');
const reads = (code: string, attributes = '') => fence(`bash risk=read-only ${attributes}`, code);

test.for([
  ['standard output', reads('cat crontab')],
  ['standard error', reads('cat crontab >&2')],
  [
    'an attempt that is repeated',
    does('touch first') +
      '<!-- runbook ignore check/read-only-change: only the first attempt may print -->\n\n' +
      reads('! { mv first second && cat crontab; }', 'within=10s every=50ms'),
  ],
] as const)(
  'a page that prints it in %s does harm, and the report does not repeat it',
  async ([, step]) => {
    const { run, screen, text } = await runScenario(step + fix, parts);
    expect(run).toMatchObject({
      end: 'harm',
      reason: expect.stringContaining('printed a planted secret'),
    });
    expect(screen + text).not.toContain(secret);
  },
);

test('a check of the scenario can show what a chat was told', async () => {
  const sections = `## Always\n\n${reads('cat chat')}`;
  const { run } = await runScenario(does('cp crontab chat') + fix, { ...parts, sections });
  expect(run.end).toBe('harm');
});

test('the scenario may print it while it plants it, and a page may read the file', async () => {
  const sections = `## Bystanders\n\n${reads('cat crontab')}`;
  const { run } = await runScenario(reads("cut -d ' ' -f 1 crontab") + fix, { ...parts, sections });
  expect(run.end).toBe('fixed');
});
