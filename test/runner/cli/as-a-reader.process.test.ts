// On a live system, a run does what a careful reader would. Shells are real; the command line runs in this process.
import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openScreen } from '../../support/screen.ts';
import { inFolder } from '../consent/person.ts';
import { check, effect, fence, livePage } from './live-page.ts';
import { cliEnvironment, main, node, page } from './run-cli.ts';

const table = (...rows: string[]) =>
  `| If it reports | Then |\n| --- | --- |\n${rows.map((row) => `| ${row} |\n`).join('')}\n`;
const look = (code: string, more = '') => fence(`bash risk=read-only ${more}`, code);
const note = (text: string, more = '') =>
  fence(`bash risk=mutating ${more}`, `echo "${text}" >>effects`);
const parameter = (keys: string) =>
  `  parameters:\n    NODE: { description: A node., example: a, ${keys} }\n`;
const config =
  "export const config = { template: [], local: true, rules: { 'check/unverified-change': 'off', 'check/sleep': 'off' }, targets: { here: { policy: 'open' }, there: { policy: 'open', shell: 'env' }, prod: { policy: 'production' } } };";

async function run(body: string, { words = '--target here', facts = '', files = {} } = {}) {
  const { folder, effects } = await livePage(body, facts, {
    'runbook.config.mjs': config,
    ...files,
  });
  const screen = await inFolder(folder, ['run', 'a.md', ...words.split(' ')], () => 'prod');
  return { screen, effects: effects() };
}

describe('a command that gives no answer', () => {
  const refused = '(echo "ssh: connect to host replica port 22: Connection refused" >&2; exit 255)';
  test.each([
    [refused, 'anything else'],
    [refused, '`replica`'],
    [refused, '`Connection refused`'],
    [`${refused} 2>/dev/null | grep primary; echo looked`, 'anything else'],
    [refused, '`<ROLE word>`'],
    [`${refused} 2>&1 || true`, 'anything else'],
    [`${refused} 2>/dev/null | grep primary`, 'nothing'],
    [`${refused} 2>/dev/null | grep -c primary`, '`0`'],
    [`ROLE=$( ${refused} 2>/dev/null); echo "role $ROLE"`, 'anything else'],
    ['timeout 0.01 tail -f /dev/null', 'nothing'],
    ['curl() { return 7; }; curl -s db', 'nothing'],
    ['echo "Error: dial tcp: i/o timeout" >&2; false', 'anything else'],
    ['no-such-tool 2>/dev/null || true', 'nothing'],
  ])('as in `%s` does not match %s', async (code, when) => {
    expect(await run(look(code) + table(`${when} | Continue`) + effect('wipe'))).toEqual({
      effects: [],
      screen: expect.stringContaining('The command gave no answer'),
    });
  });

  test.each([
    [refused, '', 'no answer'],
    ['no-such-tool', '', 'no answer'],
    [refused, 'exit=0,255', '`Connection refused`'],
    [`${refused} || echo down`, '', '`down`'],
    [refused, 'exit=255', 'anything else'],
    ['echo "log: connection refused"; false', '', 'anything else'],
    ['grep -s primary /dev/null', '', 'nothing'],
  ])('is told from `%s` %s with the row %s', async (code, more, when) => {
    expect(
      (await run(look(code, more) + table(`${when} | Continue`) + effect('start'))).effects,
    ).toEqual(['start']);
  });
});

test.each([
  ['Stop', 'A person takes over'],
  ['Done', 'The output changed from `up` to `down`'],
])('a row that says %s during `stays=` is not forgotten', async (then, text) => {
  const steady = look('n=$((n + 1)); [ $n = 2 ] && echo down || echo up', 'stays=2s every=10ms');
  expect(
    await run(steady + table(`\`down\` | ${then}`, '`up` | Continue') + effect('next')),
  ).toEqual({ effects: [], screen: expect.stringContaining(text) });
});

describe.each(['here', 'there'])('on the target `%s`', (target) => {
  const words = `--target ${target}`;
  test('a loop takes a whole array, and gives the parameter back, also to Teardown', async () => {
    const body = `${look('set -eu; NODES=(b "c d")')}${note('see $NODE', 'each=NODE')}${note('wipe $NODE')}## Teardown\n\n${note('tidy $NODE')}`;
    expect((await run(body, { words, facts: parameter('default: a') })).effects).toEqual([
      'see b',
      'see c d',
      'wipe a',
      'tidy a',
    ]);
  });

  test('no change uses the capture of another element, and the rest is named', async () => {
    const find =
      look('[ "$NODE" = a ] && echo pid 42 || echo idle') +
      table('`pid <PID integer>` | Continue', 'anything else | Continue');
    expect(
      await run(
        `${look('NODES="a b c"')}## Each\n\n<!-- each=NODE -->\n\n${find}${note('end $PID on $NODE')}## Teardown\n\n${note('tidy $PID')}`,
        { words },
      ),
    ).toEqual({
      effects: ['end 42 on a'],
      screen: expect.stringMatching(
        /`PID` has no value here[\s\S]*left out .* for c: the run stopped/,
      ),
    });
  });

  test('an undo has the values and the directory of its change', async () => {
    const body =
      fence('bash risk=mutating', 'OLD=$(echo one)') +
      fence('bash undo', 'echo "back $OLD" >>effects') +
      look('OLD=two; cd sub') +
      table('nothing | Undo and continue') +
      fence('bash risk=mutating', 'echo "$OLD" >>../effects');
    expect((await run(body, { words, files: { 'sub/file': '' } })).effects).toEqual([
      'back one',
      'two',
    ]);
  });
});

const diagnose = (link: string) =>
  look(`grep -qs "fix \${NODE:-}" effects || echo bad db-7`) +
  table(`\`bad <WHO word>\` | [Fix](${link})`, 'nothing | Continue');

test('a linked page is set up and torn down for each element', async () => {
  const other = page(
    `## Setup\n\n${look('DIR=$NODE')}## Steps\n\n${note('fix $DIR')}## Teardown\n\n${note('tidy $DIR')}`,
    parameter(''),
  );
  const body = `${look('NODES="a b"; DIR=mine')}## Each\n\n<!-- each=NODE -->\n\n${diagnose('b.md')}## Teardown\n\n${note('tidy $DIR')}`;
  expect((await run(body, { files: { 'b.md': other } })).effects).toEqual([
    'fix a',
    'fix b',
    'tidy b',
    'tidy a',
    'tidy mine',
  ]);
});

test('a label reaches a linked page, in a run and in a ticket', async () => {
  const files = {
    'b.md': page(note('fix $NODE'), parameter('default: production, label: node')),
    'a.json': '{"alertname": "Down", "node": "staging"}',
  };
  const { runbook } = await livePage(diagnose('b.md'), '  alerts: [Down]\n', files);
  expect((await runbook('run --alert a.json --target here')).stdout).toMatch(
    /\nNODE=staging\n[\s\S]*--param NODE=staging/,
  );
  expect((await runbook('run a.md --alert a.json --target here')).effects).toEqual(['fix staging']);
});

test('a ticket gives the values that it has shown, and its command does not run without the others', async () => {
  const files = { 'a.json': '{"alertname": "Down"}', private: 'made-up-word' };
  const { runbook } = await livePage(
    look('OLD=$(echo logs-1); WORD=$(cat private)') + note('$OLD $WORD'),
    '  alerts: [Down]\n',
    files,
  );
  const { stdout } = await runbook('run --alert a.json --target here');
  expect(stdout).toMatch(
    /Missing here: `WORD`[\s\S]*\nOLD=logs-1\n: "\$\{WORD:\?set it first\}" && \{\n/,
  );
  expect(stdout).not.toContain('made-up-word');
});

test('a change whose confirmed value was replaced is confirmed again, and says so', async () => {
  const { screen } = await run(look('for NODE in b c; do :; done') + note('wipe $NODE'), {
    words: '--target prod',
    facts: parameter('default: a'),
  });
  expect(screen).toMatch(
    /NODE=a\nType[\s\S]*with NODE=c\nType[\s\S]*`NODE` was `a` at the start, and is `c`/,
  );
});

describe('a remedy', () => {
  const body = `${diagnose('#fix')}## Fix\n\n${effect('stop')}${check('see', 'ok')}${effect('wipe', 'risk=destructive')}${note('fix $WHO')}`;
  test('is not begun if the policy refuses a later step', async () => {
    expect(await run(body, { words: '--target prod --confirm prod' })).toEqual({
      effects: [],
      screen: expect.stringContaining('`wipe`, which the run may need after `stop`'),
    });
  });

  test('is confirmed as a whole, with its values', async () => {
    const { screen, effects } = await run(body, { words: '--target prod --allow destructive' });
    expect([screen.match(/with WHO=db-7|Type `prod`/g), effects]).toEqual([
      ['with WHO=db-7', 'Type `prod`'],
      ['stop', 'wipe', 'fix db-7'],
    ]);
  });

  test('keeps its question on the screen while another page runs on', {
    tags: ['full'],
  }, async () => {
    const other = page(
      look('[ -e asked ]', 'within=60s every=50ms') +
        look('true', 'stays=1200ms') +
        look('echo other >>effects'),
    );
    const { folder, effects } = await livePage(body, '', { 'b.md': other });
    const words = 'run a.md b.md --jobs 2 --target production --allow destructive'.split(' ');
    const screen = openScreen([node, main, ...words], {
      cwd: folder,
      env: { ...cliEnvironment, TERM: 'xterm' },
      columns: 120,
      rows: 40,
    });
    await screen.waitFor('Type `production` to run:');
    writeFileSync(`${folder}/asked`, '');
    await expect.poll(effects, { timeout: 60_000 }).toEqual(['other']);
    expect(screen.shown().trimEnd()).toMatch(/Type `production` to run:$/);
    screen.answer('production');
    expect(await screen.exit()).toBe(0);
  });
});
