// `run --alert` without a path finds the page, changes nothing, and prints the diagnosis for a ticket.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { effectsIn, step } from '../incident/guide/live-pages.ts';
import { routedFiles, scenario } from '../incident/guide/routed-pages.ts';
import { page, runCli } from './run-cli.ts';

const full = { tags: ['full'] };

async function diagnose(state: string, files: Record<string, string> = {}, ...args: string[]) {
  const all = { ...routedFiles(state), 'docs/_scenarios/stopped.md': scenario, ...files };
  const folder = await scratchFolder(all);
  const result = await runCli(folder, ['run', '--alert', 'alert.json', ...args]);
  expect(effectsIn(folder)).toBeUndefined();
  return result;
}

test('stops before the first change, and names it with its values and a link', async () => {
  const { exitCode, stdout } = await diagnose('full on sdb');
  expect(exitCode).toBe(4);
  for (const part of [
    '# NodeDown: ',
    '- Label `node=db-a`',
    '```text\nasking db-a\nfull on sdb\n```',
    'Row followed: `full on <DISK word>` → Free space',
    '```bash\nDISK=sdb\necho "free $DISK"',
    '<https://docs.example/operations/runbooks/node-down/?NODE=db-a#incident=',
    'runbook guide docs/down.md --param NODE=db-a',
  ])
    expect(stdout).toContain(part);
});

test.for([
  ['healthy', 0, '```bash\ncat state\n```\n\n```text\nhealthy\n```'],
  ['no power', 4, 'switch on db-a.'],
  ['on fire', 4, 'A person takes over'],
  ['something new', 1, 'has no answer to this'],
] as const)('the finding `%s` ends with %i', full, async ([state, exitCode, text]) => {
  expect(await diagnose(state)).toMatchObject({ exitCode, stdout: expect.stringContaining(text) });
});

test('begins with the finding and what changed, and the next command precedes the transcript', async () => {
  const { stdout } = await diagnose(
    '',
    routedFiles('stopped', "whatChanged: 'docs/down.md#diagnose'"),
  );
  expect(stdout).toMatch(/^# NodeDown.*\n\n\*\*Finding:\*\* `stopped`/);
  expect(stdout).toMatch(/## What changed\n\n```text\nasking db-a.*## Next.*## What was run/s);
});

const group = (nodes: readonly string[], more = {}) => ({
  'alert.json': JSON.stringify({
    alerts: nodes.map((node) => ({ labels: { alertname: 'NodeDown', node } })),
    ...more,
  }),
});

test('a group gets one diagnosis for each host, and says what it left out', async () => {
  const { exitCode, stdout } = await diagnose(
    'stopped',
    group(['a;b', ...'aabcde'], { truncatedAlerts: 9 }),
  );
  expect(exitCode).toBe(4);
  expect(stdout.match(/(?<=^NODE=).*/gm)).toEqual([...'abcd']);
  expect(stdout).toMatch(/# Not diagnosed.*plain text.*1 alert over.*node=e.*9 alerts/s);
});

test('a resolved notification runs nothing, and is no error', async () => {
  const files = group(['a'], { status: 'resolved' });
  expect(await diagnose('', files)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('not firing'),
  });
  expect(JSON.parse((await diagnose('', files, '--json')).stdout)).toMatchObject({
    outcome: 'skip',
    runbooks: [],
  });
});

test('runs no step that nobody classed, not even in Teardown', full, async () => {
  const plain = (name: string) => step(name, 'sh ./touch-effects');
  const body = `## Steps\n\n${plain('look')}## Teardown\n\n${plain('clean')}`;
  const files = {
    'docs/down.md': page(body, '  alerts: [NodeDown]\n'),
    'touch-effects': ': >effects',
  };
  expect((await diagnose('', files)).exitCode).toBe(4);
});

test('refuses a label with shell syntax, and options that select other steps', full, async () => {
  const alert = JSON.stringify({ alertname: 'NodeDown', node: 'a;b' });
  expect((await diagnose('', { 'alert.json': alert })).stderr).toContain('expected plain text');
  expect((await diagnose('', {}, '--rollback')).stderr).toContain('`--rollback` needs a path');
});

test(
  '`RUNBOOK_CONFIG` names the config, whose default target applies its policy',
  full,
  async () => {
    const { 'runbook.config.mjs': config = '', ...files } = routedFiles(
      '',
      "defaultTarget: 'frozen'",
    );
    const folder = await scratchFolder({ ...files, 'etc/site.mjs': config });
    const env = { RUNBOOK_CONFIG: join(folder, 'etc/site.mjs') };
    expect(await runCli(folder, ['run', 'docs/roll.md'], env)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('The policy of target `frozen` refuses'),
    });
  },
);

const fence = (text: string) => `\`\`\`text\n${text}\n\`\`\`\n\n`;

function writeTwoSteps(first: string, second: string, alert = 'Slow') {
  const table = '| If it reports | Then |\n| --- | --- |\n| `on fire` | [Escalate](#escalate) |\n';
  const steps = step('look risk=read-only', first) + step('ask risk=read-only', second);
  return {
    // A page is also found by its file name, which may have any character.
    [`docs/${alert}.md`]: page(
      `## Diagnosis\n\n${steps}${table}\n## Escalate\n\nCall the fire brigade.\n`,
    ),
    'alert.json': JSON.stringify({ alerts: [{ labels: { alertname: alert } }] }),
  };
}

test.for([
  ['slow\n\nno cause', fence('slow\n\nno cause') + fence('on fire')],
  ['slow\n\non fire', fence('slow\n\non fire')],
] as const)('the screen %j is followed only by what is new', async ([screen, expected]) => {
  const files = writeTwoSteps(`echo '${screen}'`, "printf 'other\\n\\non fire\\n'");
  expect((await diagnose('', files)).stdout).toContain(`\`on fire\`\n\n${expected}## Next`);
});

test('a finding below the first screen follows it', async () => {
  const { stdout } = await diagnose(`${'noise\n'.repeat(30)}\nstopped`);
  const screen = `asking db-a\n${'noise\n'.repeat(24)}…`;
  expect(stdout).toContain(`${fence(screen)}${fence('stopped')}## Next`);
});

test('the programs of a step get the name of the alert', async () => {
  const files = writeTwoSteps('printenv RUNBOOK_ALERT', 'echo on fire');
  expect((await diagnose('', files)).stdout).toContain(fence('Slow'));
});

test('no step runs the name of the alert as code', async () => {
  const files = writeTwoSteps('true', 'sh -c "echo $RUNBOOK_ALERT"', 'Slow; touch effects');
  expect(await diagnose('', files)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('in the value of `RUNBOOK_ALERT`'),
  });
});
