// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
// Labels and captured output are data for every command that runs a page.
import { expect, test } from 'vitest';
import { openGuide } from '../incident/guide/guide-page.ts';
import { connect } from '../servers/mcp/assistant.ts';
import { check, fence, livePage } from './live-page.ts';
import { page } from './run-cli.ts';

const attack = 'x;date>effects';
const refusal = 'would read it as code';
const look = (code: string, more = ''): string => fence(`bash risk=read-only ${more}`, code);
const use = look('sh -c "echo $WHO"', 'name=use');
const capture = (then = 'Continue'): string =>
  `${look('cat log', 'name=log')}| If it reports | Then |\n| --- | --- |\n| \`client <WHO word>\` | ${then} |\n\n`;
const parameter = (more = ''): string =>
  `  parameters:\n    WHO: { description: One., example: a, label: who${more} }\n`;
const live = 'run docs/p.md --target here';

function writePage(body: string, facts = '', others: Record<string, string> = {}) {
  return livePage('', '', {
    'docs/p.md': page(`## Steps\n\n${body}`, `  alerts: [Down]\n${facts}`),
    'docs/other.md': page(`## Steps\n\n${use}`, parameter()),
    'a.json': JSON.stringify({ alertname: 'Down', who: attack }),
    log: `client ${attack}\n`,
    ...others,
  });
}

test.each([
  ['a row', capture() + use],
  ['a sample', look('cat log') + fence('text expect', 'client <WHO word>') + use],
  ['a copy', capture() + look('B=$WHO; on() { sh -c "$*"; }') + look('on echo "$B"')],
  ['an array', capture() + look('IFS=: read -ra B <<< "a:$WHO"') + look('eval "echo ${B[1]}"')],
  ['a loop', look('WHOS=$(cat log)') + look('sh -c "echo $WHO"', 'each=WHO')],
  ['a linked page', capture('Continue with [Other](other.md)')],
  ['Teardown', `${capture()}## Teardown\n\n${use}`],
])('output does not become a command through %s', async (_, body) => {
  const result = await (await writePage(body)).runbook(live);
  expect(result).toMatchObject({
    effects: [],
    exitCode: 1,
    stdout: expect.stringContaining(refusal),
  });
});

test.each(['read-only', 'mutating'])(
  'a ticket neither runs nor offers such a %s step',
  async (risk) => {
    const { runbook } = await writePage(capture() + use.replace('read-only', risk));
    const { effects, stdout } = await runbook('run --alert a.json');
    expect(effects).toEqual([]);
    expect(stdout).toContain(refusal);
    expect(stdout).not.toContain('WHO=');
  },
);

test('an assistant cannot run such a step', async () => {
  const { folder, effects } = await writePage(capture() + use);
  const run = await (await connect(folder)).start('p');
  await run.run('log');
  for (const _ of ['first', 'again'])
    expect((await run.run('use')).data['reason']).toContain(refusal);
  expect(effects()).toEqual([]);
});

test.each([live, 'run'])(
  '`%s` refuses a label before the first step, also with a lax pattern',
  async (command) => {
    const { runbook } = await writePage(look('date >effects') + use, parameter(", pattern: '.+'"));
    expect(await runbook(`${command} --alert a.json`)).toMatchObject({
      effects: [],
      exitCode: 2,
      stderr: expect.stringContaining(refusal),
    });
  },
);

test("a lax pattern does not let an assistant's value through", async () => {
  const { folder } = await writePage(use, parameter(", pattern: '.+'"));
  const { data } = await (await connect(folder)).start('p', { parameters: { WHO: attack } });
  expect(data['reason']).toContain(refusal);
});

test.each(['--alert=a.json', `https://docs.example/down?who=${encodeURIComponent(attack)}`])(
  'the guide refuses the label of %s',
  async (source) => {
    const { folder, effects } = await writePage(use, parameter());
    const guide = openGuide(folder, [source, '--yes-read-only']);
    await guide.waitFor('expected plain text');
    expect(effects()).toEqual([]);
  },
);

test("a scenario's label does not become a command", async () => {
  const scenario = `---\ntitle: Odd\nscenario: { alert: Down, labels: { who: '${attack}' } }\n---\n\n## Outcome\n\n${check('fine', 'ok')}`;
  const { runbook } = await writePage(use, parameter(), { 'docs/_scenarios/odd.md': scenario });
  expect(await runbook('run docs/p.md')).toMatchObject({
    effects: [],
    stdout: expect.stringContaining(refusal),
  });
});

test.each([
  ['a quoted label', look('echo "$WHO"'), parameter(), ' --alert a.json'],
  ["the operator's own value", use, parameter(), ' --alert a.json --param WHO=a;true'],
  ['a harmless part of the output', capture() + look('WHO=${WHO%%;*}') + use, '', ''],
])('%s still runs', async (_, body, facts, options) => {
  const { runbook } = await writePage(body, facts);
  expect(await runbook(live + options)).toMatchObject({ exitCode: 0, effects: [] });
});
