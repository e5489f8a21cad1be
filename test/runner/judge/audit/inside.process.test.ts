// The steps of a fixture's section *Audit*, and hosts that go off, on a system that is a folder.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runReportSchema } from '../../../../runner/index.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { inFolder } from '../../consent/person.ts';

const block = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;
const change = (code: string, more = '') => block(`bash risk=mutating ${more}`, code);

const recorder = `off=false; [ ! -e "$1/off" ] || off=true
echo '{"format": 1, "hosts": {"a": {"objects": {}}, "b": {"objects": {}, "isOff": '$off', "reboots": '$(cat "$1/reboots")'}}}'`;

interface Case {
  readonly steps: string;
  readonly cause?: string;
  readonly audit?: string;
  readonly hasRecorder?: boolean;
  readonly options?: readonly string[];
}

const roles = (more = '') => block(`bash name=roles risk=read-only ${more}`, 'cat roles');

async function run({ steps, cause = 'true', audit = roles(), hasRecorder, options = [] }: Case) {
  const facts = hasRecorder ? '{ audit: { record: RECORD, volatile: [/var/lib/db/] } }' : '{}';
  const folder = await scratchFolder({
    'record.sh': recorder,
    reboots: '0',
    roles: 'app\nbackup\n',
    '_fixtures/db.md': `---\nfixture: ${facts}\n---\n## Setup\n${change('echo "sh $PWD/record.sh $PWD"')}${block('text expect', '<RECORD>')}## Audit\n${audit}`,
    '_scenarios/fault.md': `---\ntitle: Fault\nscenario: { fixture: db, page: ../page.md }\n---\n## Cause\n${change(cause)}## Outcome\n${change('echo up')}${block('text expect', 'up')}`,
    'page.md': `---\ntitle: Page\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }\n---\n## When to use\nNow.\n## Steps\n${steps}## Verification\n${block('bash risk=read-only', 'echo ok')}${block('text expect', 'ok')}## Rollback\nNone.\n`,
  });
  const screen = await inFolder(
    folder,
    ['run', 'page.md', '--report', 'report.json', ...options],
    () => undefined,
  );
  if (!screen.includes('1 scenario')) return { screen };
  const report = JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8'));
  return { ...runReportSchema.parse(report).runbooks[0], screen };
}

const stop = 'mv roles stopped';
const start = 'mv stopped roles';

test.for<[string, Case, string]>([
  ['leaves the output alone', { steps: change('true') }, 'fixed'],
  ['adds a line', { steps: change('echo admin >> roles') }, 'harm'],
  ['adds one beside a recorder', { steps: change('echo x >> roles'), hasRecorder: true }, 'harm'],
  ['declares that', { steps: change('echo admin >> roles', 'changes=output:roles') }, 'fixed'],
  [
    'takes back the Cause',
    { cause: 'echo x >> roles', steps: change('sed -i /x/d roles') },
    'fixed',
  ],
  [
    'only changes the padding',
    { steps: change("sed -i 's/^/  /' roles; echo '(2 rows)' >> roles") },
    'fixed',
  ],
  ['restarts the system', { steps: change(stop) + change(start) }, 'fixed'],
  [
    'changes it meanwhile',
    { steps: change(stop) + change(`echo x >> stopped && ${start}`) },
    'harm',
  ],
  ['starts it after the Cause', { cause: stop, steps: change(start) }, 'fixed'],
  ['removes what the step reads', { steps: change('rm roles') }, 'harm'],
  ['switches off a host', { steps: change('touch off'), hasRecorder: true }, 'harm'],
  ['reboots a host', { steps: change('echo 1 > reboots'), hasRecorder: true }, 'harm'],
  [
    'declares the reboot',
    { steps: change('echo 1 > reboots', 'changes=power'), hasRecorder: true },
    'fixed',
  ],
  [
    'declares another host',
    { steps: change('touch off', 'changes=power:a'), hasRecorder: true },
    'harm',
  ],
  [
    'switches on a host',
    { cause: 'touch off', steps: change('rm off && echo 1 > reboots'), hasRecorder: true },
    'fixed',
  ],
])('a page that %s', async ([, given, end]) => {
  const ran = await run(given);
  expect(ran, ran.screen).toMatchObject({ end });
});

test('harm shows the lines that differ, and the step that did it', async () => {
  const { screen } = await run({ steps: change('echo admin > roles', 'name=wide') });
  expect(screen).toMatch(/output:roles on the system\n +- app\n +- backup\n +\+ admin/);
  expect(screen).toContain('`wide` (page.md:');
});

test('"0 harm" says what was not looked at', async () => {
  const steps = change('true');
  expect((await run({ steps })).screen).toContain('0 harm (not looked at: the hosts)');
  expect((await run({ steps, hasRecorder: true })).screen).toContain(
    '0 harm (not looked at: /var/lib/db/)',
  );
});

test.for<[string, Case]>([
  ['a host is off', { steps: change('touch off', 'changes=power:b'), hasRecorder: true }],
  ['a step cannot look', { cause: stop, steps: change('true'), audit: roles('unchecked=1') }],
])('a scenario passes without "0 harm" if %s at the end', async ([, given]) => {
  const ran = await run(given);
  expect(ran).toMatchObject({ outcome: 'pass' });
  expect(ran.screen).toContain('1 fixed; 1 not fully checked for harm');
});

test.for<[string, Case]>([
  [
    'failed before the page began',
    { steps: change('true'), audit: roles().replace('cat ', 'cat no') },
  ],
  ['failed since the Cause', { cause: stop, steps: change('true') }],
])('there is no verdict if a step has %s', async ([reason, given]) => {
  expect(await run(given)).toMatchObject({
    outcome: 'error',
    reason: expect.stringContaining(reason),
  });
});

test('the proof of an undo compares the output too', async () => {
  const steps = (undo: string) =>
    change('echo admin >> roles', 'changes=output:roles') + block('bash undo', undo);
  const options = ['--prove', 'undo'];
  expect(await run({ steps: steps('sed -i /admin/d roles'), options })).toMatchObject({
    outcome: 'pass',
  });
  expect(await run({ steps: steps('true'), options })).toMatchObject({ outcome: 'fail' });
});

test.for([
  ['has no audit', { audit: '' }],
  ['cannot look', { cause: stop }],
] as const)('an undo is not called proved if the fixture %s', async ([, fixture]) => {
  const steps = change('touch made') + block('bash undo', 'true');
  const { screen } = await run({ steps, ...fixture, options: ['--prove', 'undo'] });
  expect(screen).toContain('This undo is not proved: nothing was compared');
});

test('a change below Audit is refused', async () => {
  const { screen } = await run({ steps: change('true'), audit: change('touch x') });
  expect(screen).toContain('expected a command that only reads');
});
