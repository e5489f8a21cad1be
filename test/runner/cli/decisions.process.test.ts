// A page chooses its steps by what a command prints, repeats them for a list, and stops where a person is needed.
import { describe, expect, test } from 'vitest';
import { effect, fence, livePage } from './live-page.ts';
import { page } from './run-cli.ts';

const table = (...rows: string[]) =>
  `| If it reports | Then |\n| --- | --- |\n${rows.map((row) => `| ${row} |\n`).join('')}\n`;
/** Prints the first line of `findings`, as a doctor prints the likeliest cause. */
const diagnose = fence(
  'bash name=diagnose risk=read-only',
  'if [ -s findings ]; then head -n 1 findings; false; else echo healthy; fi',
);
const mend = (name: string, attributes = 'risk=mutating') =>
  fence(
    `bash name=${name} ${attributes}`,
    `echo "${name} \${NODE:-}" | xargs >>effects; sed -i 1d findings`,
  );
const verification = `## Verification\n\n${effect('verify', 'risk=read-only')}`;
const healthy = '`healthy` | [Verification](#verification)';
const node =
  '  parameters:\n    NODE: { description: The node., example: a, pattern: "[a-z-]+" }\n';

describe('a decision', () => {
  const body = `${diagnose}${table('`full on <NODE word>` | [Free](#free)', '`stopped` | [Start](#start)', healthy)}## Start\n\n${mend('start')}## Free\n\n${mend('free')}${verification}`;

  test('follows one remedy after the other, diagnoses again after each, and then verifies', async () => {
    const findings = 'full   on db-a\nfull on db-b\nstopped\n';
    const { runbook } = await livePage(body, '', { findings });
    const { exitCode, effects, stdout } = await runbook('run a.md');
    expect([exitCode, effects]).toEqual([0, ['free db-a', 'free db-b', 'start db-b', 'verify']]);
    expect(stdout).toContain('`full on <NODE word>` → Free');
  });

  test('runs no remedy on a healthy system, and reports what it has not reached', async () => {
    const { runbook } = await livePage(body, '', { findings: '' });
    const { effects, stdout } = await runbook('run a.md --json');
    expect(effects).toEqual(['verify']);
    const { outcome, unproved } = JSON.parse(stdout);
    expect([outcome, unproved.map(({ step, row }: never) => row ?? step)]).toEqual([
      'pass',
      ['`full on <NODE word>`', '`stopped`', 'start', 'free'],
    ]);
  });

  test('fails on output that no row has as whole words, and shows it', async () => {
    const { runbook } = await livePage(body, '', { findings: 'unhealthy, not-stopped\n' });
    expect(await runbook('run a.md')).toMatchObject({
      exitCode: 1,
      effects: [],
      stdout: expect.stringMatching(/has no answer to this[\s\S]*unhealthy, not-stopped/),
    });
  });

  test('gives up a remedy that has not helped twice', async () => {
    const { runbook } = await livePage(body, '', { findings: 'stopped\n'.repeat(9) });
    expect(await runbook('run a.md')).toMatchObject({
      exitCode: 1,
      effects: ['start', 'start'],
      stdout: expect.stringContaining(
        'after 2 tries of “Start”, `diagnose` still reports `stopped`',
      ),
    });
  });

  test('does not take a missing program for an answer', async () => {
    const missing = fence('bash', 'no-such-doctor') + table('anything else | Continue');
    const { runbook } = await livePage(missing + verification);
    expect(await runbook('run a.md')).toMatchObject({ exitCode: 1, effects: [] });
  });

  test('inside a remedy, can return to the diagnosis or continue with the next step', async () => {
    const look = `<!-- runbook ignore check/read-only-change: it plays the system -->\n\n${fence('bash risk=read-only', 'sed -i 1d findings; head -n 1 findings')}`;
    const remedy = `## Start\n\n${look}${table('`stopped` | Return', 'anything else | Continue')}${effect('rest')}`;
    const nested = `${diagnose}${table('`stopped` | [Start](#start)', healthy)}${remedy}${verification}`;
    const { runbook } = await livePage(nested, '', { findings: 'stopped\nstopped\n' });
    expect(await runbook('run a.md')).toMatchObject({ exitCode: 0, effects: ['rest', 'verify'] });
  });

  test('stops after a remedy that fails', async () => {
    const failing = body.replace('sed -i 1d findings', 'false');
    const { runbook } = await livePage(failing, '', { findings: 'stopped\n' });
    expect(await runbook('run a.md')).toMatchObject({ exitCode: 1, effects: ['start'] });
  });

  test('on a target, asks the policy only about the remedy that is reached', async () => {
    const risky = body.replace('name=free risk=mutating', 'name=free risk=destructive');
    const run = async (findings: string, words = '') =>
      (await livePage(risky, '', { findings })).runbook(`run a.md --target production${words}`);
    expect(await run('')).toMatchObject({ exitCode: 0, effects: ['verify'] });
    expect(await run('stopped\n')).toMatchObject({ exitCode: 4, effects: [] });
    expect(await run('stopped\nfull on a\n', ' --confirm production')).toMatchObject({
      exitCode: 4,
      effects: ['start'],
      stdout: expect.stringContaining('refuses the destructive step `free`'),
    });
  });

  test('is printed as a tree, with the worst step that it can reach', async () => {
    const { stdout } = await (await livePage(body)).runbook('plan a.md');
    expect(stdout).toMatch(
      /if `stopped` → Start .*\n {6}Start › start[\s\S]*can lead to: free, mutating/,
    );
  });
});

describe('a row that links to another page', () => {
  const other = page(
    `## Setup\n\n${effect('set-up')}## Steps\n\n${effect('first')}### Free\n\n${mend('free')}## Rollback\n\n${effect('undo')}## Teardown\n\n${effect('tidy')}`,
    node,
  );
  const run = async (link: string, findings = 'full on db-a\n') => {
    const body = `${diagnose}${table(`\`full on <NODE word>\` | ${link}`, healthy)}${verification}`;
    return (await livePage(body, '', { findings, 'disk/full.md': other })).runbook('run a.md');
  };

  test.each(['disk/full.md#free', '../disk/full/#free', '/disk/full/#free'])(
    'runs the section %s with the parameters of the same name',
    async (link) => {
      const { effects } = await run(`[Free](${link})`);
      expect(effects).toEqual(['set-up', 'free db-a', 'verify', 'tidy']);
    },
  );

  test('runs its main path without Rollback, and with `Continue` does not come back', async () => {
    const { effects } = await run('Continue with [Free](disk/full.md)');
    expect(effects).toEqual(['set-up', 'first', 'free db-a', 'tidy']);
  });

  test('runs nothing of it, not even Teardown, if it is not followed or refuses a value', async () => {
    expect((await run('[Free](disk/full.md)', '')).effects).toEqual(['verify']);
    expect(await run('[Free](disk/full.md)', 'full on $(evil)\n')).toMatchObject({
      exitCode: 1,
      effects: [],
    });
  });

  test('with `Stop`, runs its steps and hands over', async () => {
    expect(await run('Stop: [collect](disk/full.md#free)')).toMatchObject({
      exitCode: 4,
      effects: ['set-up', 'free db-a', 'tidy'],
    });
  });
});

describe('each', () => {
  const note = (name: string, attributes = '') =>
    fence(
      `bash name=${name} risk=mutating ${attributes}`,
      `echo "${name} $NODE" >>effects; [ "$NODE" != bad ]`,
    );
  const nodes = '  parameters:\n    NODES: { type: list, description: The nodes., example: a b }\n';

  test('repeats one step, or with a comment its whole section, in the order of the list', async () => {
    const body = `${note('copy', 'each=NODE')}## Restart\n\n<!-- each=NODE -->\n\n${note('stop')}${note('start')}`;
    const { effects, stdout } = await (await livePage(body, nodes)).runbook(
      'run a.md --param NODES=b,a',
    );
    expect(effects).toEqual(['copy b', 'copy a', 'stop b', 'start b', 'stop a', 'start a']);
    expect(stdout).toContain('› stop for a');
  });

  test('stops at the first element that fails, also with --keep-going', async () => {
    const { runbook } = await livePage(note('copy', 'each=NODE'), nodes);
    expect(await runbook('run a.md --keep-going --param NODES=a,bad,c')).toMatchObject({
      exitCode: 1,
      effects: ['copy a', 'copy bad'],
    });
  });

  test('takes a JSON array that a step has captured, and fails without a list', async () => {
    const list =
      fence('bash', `echo '{"ids": ["x", "y"]}'`) +
      fence('json expect', '{ "ids": "<PEERS list>" }');
    const loop = note('copy', 'each="NODE in PEERS"');
    expect((await (await livePage(list + loop)).runbook('run a.md')).effects).toEqual([
      'copy x',
      'copy y',
    ]);
    expect(await (await livePage(loop)).runbook('run a.md')).toMatchObject({
      exitCode: 1,
      effects: [],
    });
  });
});

test('a step by hand is not executed, and a run stops there with a status of its own', async () => {
  const body = `${effect('before')}${effect('plug', 'by=hand')}${effect('after')}`;
  const { exitCode, effects, stdout } = await (await livePage(body)).runbook(
    'run a.md --target here --retry 1 --json',
  );
  expect([exitCode, effects]).toEqual([4, ['before']]);
  expect(JSON.parse(stdout).runbooks[0].handOver).toMatchObject({ kind: 'by-hand', step: 'plug' });
});
