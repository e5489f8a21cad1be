// The commands beside `run`, on pages with decisions and scenarios.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../scripts/processes/wait-until.ts';
import { check, effect, fence, livePage } from './live-page.ts';
import { page, startCli } from './run-cli.ts';

const full = { tags: ['full'] };
const diagnose = `${fence('bash name=diagnose risk=read-only', 'cat state')}| If it reports | Then |
| --- | --- |
| \`stopped\` | [Start](#start) |
| \`full\` | [Free](b.md) |
| \`up\` | Continue |
| anything else | Stop and call the owner |

`;
const mend = (name: string) =>
  fence(`bash name=${name} risk=mutating`, `echo ${name} >>effects; echo up >state`);
const body = `${diagnose}## Start\n\n${mend('start')}`;
const other = page(mend('free') + check('freed', 'v2'));
const scenario = (state: string, outcome = check('judge', 'fine')) =>
  `---\ntitle: It is ${state}\nscenario:\n  page: ../a.md\n---\n\n## Cause\n\n${fence('bash risk=mutating', `echo ${state} >state`)}## Outcome\n\n${outcome}`;
const library = (files: Record<string, string>, text = body) =>
  livePage(text, '', { 'b.md': other, ...files });
const both = { '_scenarios/full.md': scenario('full'), '_scenarios/stop.md': scenario('stopped') };

async function watching(folder: string, words: string) {
  const watch = startCli(folder, ['watch', ...words.split(' ')]);
  onTestFinished(async () => {
    watch.kill('SIGINT');
    await watch;
  });
  let output = '';
  watch.stdout?.on('data', (text) => {
    output += text;
  });
  return async (): Promise<string> => {
    await waitUntil(() => output.includes('Ctrl-C to stop'), 20_000, 'the end of a round');
    const round = output;
    output = '';
    return round;
  };
}

describe('on a target, a remedy needs consent', () => {
  test.each(['update', 'vacuity'])('in `%s`', async (command) => {
    const { runbook } = await library({ state: 'stopped\n' });
    const words = `${command} a.md --target production`;
    expect(await runbook(words)).toMatchObject({ exitCode: 4, effects: [] });
    expect((await runbook(`${words} --confirm production`)).effects).toEqual(['start']);
  });

  test('in `watch`', async () => {
    const { folder, effects } = await library({ state: 'stopped\n' });
    const round = await watching(folder, 'a.md --target production');
    expect([await round(), effects()]).toEqual([expect.stringContaining(': 1 stopped for a'), []]);
  });
});

describe('`update`', () => {
  test('writes each sample to the file that has its step', async () => {
    const { runbook, folder, text } = await library({
      'b.md': page(mend('free') + check('freed', 'v2', 'v1')),
      '_scenarios/full.md': scenario('full', check('judge', 'fine', 'well')),
    });
    expect((await runbook('update .')).exitCode).toBe(0);
    const read = (file: string) => readFile(`${folder}/${file}`, 'utf8');
    expect(await Promise.all(['a.md', 'b.md', '_scenarios/full.md'].map(read))).toEqual([
      text,
      other,
      scenario('full'),
    ]);
  });

  test('runs no remedy below a check that did not hold, also in a Cause', full, async () => {
    const guard = check('guard', 'prod', 'test');
    const own = await library({ state: 'stopped\n' }, guard + body);
    const cause = scenario('stopped').replace('## Outcome', `${guard}## Outcome`);
    for (const { runbook } of [own, await library({ '_scenarios/stop.md': cause })])
      expect(await runbook('update a.md')).toMatchObject({
        exitCode: 1,
        effects: [],
        stdout: expect.stringContaining('so the change `start` below it was not run'),
      });
  });

  test('fails if the page gives up in a scenario', full, async () => {
    const { runbook } = await library({ '_scenarios/odd.md': scenario('odd') });
    expect(await runbook('update a.md')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('_scenarios/odd.md: The page gave up'),
    });
  });
});

describe('`vacuity`', () => {
  test('examines decisions, remedies, linked pages and Outcomes', async () => {
    const isUp = check('judge', '"$(cat state)"', 'up');
    const { runbook } = await library({
      '_scenarios/full.md': scenario('full', isUp),
      '_scenarios/stop.md': scenario('stopped', isUp),
    });
    const ran = await runbook('vacuity a.md --json');
    const found = JSON.parse(ran.stdout).assertions.map(
      ({ step, kind }: never) => `${step} ${kind}`,
    );
    expect(ran.exitCode).toBe(0);
    expect(found).toEqual(
      expect.arrayContaining(['diagnose decision', 'start exit-code', 'freed text', 'judge text']),
    );
    expect(found).not.toContain('diagnose exit-code');
  });

  test(
    'a table does not cover up for a vacuous sample, and a remedy must be reached',
    full,
    async () => {
      const text = body
        .replace('| If it', `${fence('text expect', '...')}| If it`)
        .replace(/\| anything else.*\n/, '');
      const ran = await (await library({ state: 'up\n' }, text)).runbook('vacuity a.md --json');
      expect(JSON.parse(ran.stdout).assertions).toMatchObject([
        { kind: 'text', result: 'vacuous' },
        { kind: 'decision', result: 'can-fail' },
        { step: 'start', reason: 'No run reached its step' },
      ]);
    },
  );
});

test(
  '`watch` reruns what depends on a scenario or a linked page, and finds new ones',
  full,
  async () => {
    const { folder } = await library({ state: 'up\n' });
    const round = await watching(folder, 'a.md --seed 3');
    const after = async (file: string, text: string) => {
      await writeFile(`${folder}/${file}`, text);
      return [...(await round()).matchAll(/› It is (\w+)/g)].map(([, state]) => state);
    };
    await round();
    await mkdir(`${folder}/_scenarios`);
    expect(await after('_scenarios/full.md', scenario('full'))).toEqual(['full']);
    expect(await after('_scenarios/stop.md', scenario('stopped'))).toEqual(['stopped']);
    expect(await after('b.md', `${other}More.\n`)).toEqual(['full', 'stopped']);
  },
);

test('an edited remedy reruns only the scenarios that have needed it', async () => {
  const { runbook, folder } = await library(both);
  await runbook('run a.md --reuse');
  await writeFile(`${folder}/b.md`, other.replaceAll('v2', 'v3'));
  expect((await runbook('run a.md --reuse')).effects).toEqual(['free', 'start', 'free']);
});

test(
  '`--step` follows no row of its step, and refuses a remedy and half a loop',
  full,
  async () => {
    const loop = `## Roll\n\n<!-- each=HOST -->\n\n${effect('restart')}${check('back', 'ok')}`;
    const { runbook } = await library(both, body + loop);
    expect(await runbook('run a.md --step diagnose')).toMatchObject({ exitCode: 0, effects: [] });
    expect((await runbook('run a.md --step start')).stderr).toContain('in the remedy `#start`');
    expect((await runbook('run a.md --step restart')).stderr).toContain('its last step, `back`');
    expect((await runbook('list a.md')).stdout).toContain('2 scenarios');
  },
);

test('every report shows the row and the hand-over, and no secret', async () => {
  const facts =
    '  parameters:\n    KEYS: { description: Keys., example: some-keys, type: secret }\n';
  const text =
    effect('use', 'risk=mutating each=KEY') + body.replace('the owner', 'about sesame-one');
  const { runbook, folder } = await livePage(text, facts, { 'b.md': other, state: 'odd\n' });
  const names = ['pretty', 'brief', 'junit', 'tap', 'github', 'markdown', 'json'];
  const reporters = names.map((name) => `--reporter ${name}:${name}.out`).join(' ');
  const ran = await runbook(`run a.md --param KEYS=sesame-one,barley-two ${reporters}`);
  expect(ran.exitCode).toBe(4);
  for (const name of names) {
    const report = await readFile(`${folder}/${name}.out`, 'utf8');
    expect(report, name).not.toMatch(/sesame|barley|could not be judged|⚠️|::error/);
    expect(report, name).toMatch(/A person takes over/);
    expect(report, name).toMatch(/unproved/i);
    if (name !== 'json') expect(report, name).toContain('anything else → Stop and call');
  }
});
