// An undo leaves the state that its change found, or the run says that it does not.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fence, livePage } from '../../cli/live-page.ts';
import { page } from '../../cli/run-cli.ts';
import { inFolder } from '../../consent/person.ts';
import { table } from '../../plan/walk/walk-pages.ts';
import { approve, connect } from '../../servers/mcp/assistant.ts';
import { journalPath } from './guide-page.ts';

const look = (name: string, code: string) => fence(`bash name=${name} risk=read-only`, code);
const change = (name: string, code: string, undo: string, more = '') =>
  fence(`bash name=${name} risk=mutating ${more}`, code) + fence('bash undo', undo);
const host = '  parameters:\n    HOST: { description: The host., example: a }\n';

async function open(body: string, facts = '', files = {}) {
  const opened = await livePage(body, facts, { limit: '100\n', ...files });
  const { folder } = opened;
  /** Quits when the answers are used up. */
  const guide = (words: string, ...answers: string[]) =>
    inFolder(
      folder,
      ['guide', 'a.md', '--yes-read-only', ...words.split(' ').filter(Boolean)],
      () => answers.shift(),
    );
  const read = (name: string) => readFileSync(join(folder, name), 'utf8').trim();
  return { ...opened, guide, read };
}

describe('the environment of an undo', () => {
  const files = {
    'tool.sh': `echo "\${CLUSTER:-default} $1" >>effects`,
    'b.env': 'export CLUSTER=b',
  };
  const scale = (name: string, choose: string) =>
    change(name, `${choose}; sh tool.sh down`, 'sh tool.sh up');
  const giveUp = look('measure', 'echo slow') + table('`slow` | Undo', '`fast` | Continue');

  test.each([
    ['export CLUSTER=a', 'export CLUSTER=b', ['b up', 'a up']],
    ['true', '. ./b.env', ['b up', 'default up']],
    ['. ./b.env', 'unset CLUSTER', ['default up', 'b up']],
    ['set -a; CLUSTER=a', 'CLUSTER=b', ['b up', 'a up']],
  ])('is the one that its change left, after `%s` and `%s`', async (first, second, undone) => {
    const { runbook } = await open(scale('one', first) + scale('two', second) + giveUp, '', files);
    expect((await runbook('run a.md --target here')).effects.slice(2)).toEqual(undone);
  });

  test('comes from the journal', async () => {
    const { guide, effects } = await open(
      scale('one', 'export CLUSTER=a') + scale('two', 'export CLUSTER=b'),
      '',
      files,
    );
    await guide('', 'y', 'y');
    await guide('--undo', 'y', 'y');
    expect(effects().slice(2)).toEqual(['b up', 'a up']);
  });

  test('comes from outside the journal if a step has loaded it from a file, which may hold secrets', async () => {
    const { guide, effects, read, folder } = await open(scale('one', '. ./b.env'), '', files);
    await guide('', 'y');
    expect(read(journalPath(folder))).not.toContain('"CLUSTER":"b"');
    await guide('--undo', 'y');
    expect(effects()).toEqual(['b down', 'b up']);
  });
});

describe('a value that a failed change should have saved', () => {
  const first = change('one', 'OLD=$(cat a); echo 900 >a', 'echo "$OLD" >a');

  test.each([
    ['has timed out', 'OLD=$(cat b); echo 900 >b; sleep 20', 'timeout=1s'],
    ['has timed out, and uses `read`', 'read -r OLD <b; echo 900 >b; sleep 20', 'timeout=1s'],
    ['has failed before the assignment', 'test -e ready && OLD=$(cat b) && echo 900 >b', ''],
  ])('is not that of an earlier step, if the change %s', async (_, code, more) => {
    const body = first + change('two', code, `echo "\${OLD:-0}" >b`, more);
    const { guide, read } = await open(body, '', { a: '100', b: '200' });
    expect(await guide('', 'y', 'y', 'u', 'y')).toContain('first set OLD');
    expect(await guide('--undo', 'y')).toContain('first set OLD');
    await guide('--undo', 'v', 'OLD', '200', 'y', 'y');
    expect([read('a'), read('b')]).toEqual(['100', '200']);
  });
});

describe('a change that is tried again', () => {
  const failOnce = 'test -e tried || { touch tried; false; }';
  const inVariable = change(
    'raise',
    `OLD=$(cat limit); echo 900 >limit; ${failOnce}`,
    'echo "$OLD" >limit',
  );
  const inFile = change(
    'raise',
    `cp limit limit.bak; echo 900 >limit; ${failOnce}`,
    'cp limit.bak limit',
  );

  test.each([inVariable, inFile])('is undone first (%#)', async (body) => {
    const { guide, read } = await open(body);
    expect(await guide('', 'y', 'r', 'y', 'y')).toContain(
      'The last try may have changed something',
    );
    expect(read('limit')).toBe('900');
    await guide('--undo', 'y');
    expect(read('limit')).toBe('100');
  });

  test('is undone first after a resume too', async () => {
    const { guide, read } = await open(inFile);
    await guide('', 'y');
    await guide('--resume', 'y', 'y');
    await guide('--undo', 'y');
    expect(read('limit')).toBe('100');
  });

  test('keeps the values of both tries if that undo is skipped', async () => {
    const { guide, read } = await open(inVariable);
    await guide('', 'y', 'r', 's', 'not now', 'y');
    await guide('--undo', 'y', 'y');
    expect(read('limit')).toBe('100');
  });

  test('says that its copy may be lost if that undo is skipped', async () => {
    const { guide } = await open(inFile);
    await guide('', 'y', 'r', 's', 'not now', 'y');
    expect(await guide('--undo', 'y', 'y')).toContain('may have replaced the copy');
  });

  test('by an assistant gets its undo as the next step', async () => {
    const { folder } = await open('', '', { 'docs/b.md': page(inFile) });
    const assistant = await connect(folder, []);
    const { data } = await assistant.call('start_runbook', { page: 'docs/b.md' });
    const run = () => assistant.call('run_step', { run: data['run'], step: 'raise' });
    await approve(folder, await run());
    await run();
    expect((await run()).data).toMatchObject({ state: 'skipped', next: 'undo-raise' });
  });
});

describe('a remedy that does not help', () => {
  const remedy = (
    printed: string,
    row: string,
    fix: string,
    same = ['still the same | Undo and stop'],
  ) =>
    `${look('diagnose', printed)}${table(`${row} | [Fix](#fix)`, 'anything else | Continue', ...same)}## Fix\n\n${fix}`;
  const restart = change('restart', 'echo restart >>effects', 'echo undo >>effects');
  const tries = '$(grep -c restart effects 2>/dev/null || true)';

  test('does not overwrite its own backup', async () => {
    const raise = change(
      'raise',
      'cp limit limit.bak; echo 900 >limit; echo try >>effects',
      'cp limit.bak limit',
    );
    const { runbook, read } = await open(remedy('echo slow', '`slow`', raise));
    expect((await runbook('run a.md --target here')).effects).toEqual(['try', 'try']);
    expect(read('limit')).toBe('100');
  });

  test.each([
    ['rises', `echo lag $((100 + 0${tries}))`, '`lag <LAG integer above 30>`'],
    ['falls too slowly', `echo lag $((900 - 0${tries}))`, '`lag <LAG integer above 30>`'],
    ['is a time', `echo stuck at 10:00:0${tries}`, '`stuck at <AT word>`'],
  ])('has two tries if a number that it does not use %s', async (_, printed, row) => {
    const { runbook } = await open(remedy(printed, row, restart));
    expect(await runbook('run a.md --target here')).toMatchObject({
      exitCode: 4,
      effects: ['restart', 'restart', 'undo', 'undo'],
    });
  });

  test('goes on while such a number approaches its bound', async () => {
    const { runbook } = await open(
      remedy(`echo left $((4 - 0${tries}))`, '`left <LEFT integer above 0>`', restart),
    );
    expect(await runbook('run a.md --target here')).toMatchObject({
      exitCode: 0,
      effects: Array(4).fill('restart'),
    });
  });

  test('follows `still the same` after 50 different findings', async () => {
    const { runbook } = await open(remedy(`echo job j${tries}`, '`job <JOB word>`', restart));
    const { exitCode, effects } = await runbook('run a.md --target here');
    expect([exitCode, effects.length, effects.at(-1)]).toEqual([4, 100, 'undo']);
  });

  test.each([
    ['with a row for that', undefined, 4],
    ['without one', [], 1],
  ])('is tried once and undone with `tries: 1`, %s', async (_, same, exitCode) => {
    const { runbook } = await open(remedy('echo slow', '`slow`', restart, same), '  tries: 1\n');
    expect(await runbook('run a.md --target here')).toMatchObject({
      exitCode,
      effects: ['restart', 'undo'],
    });
  });

  test('keeps its second try on top of the first otherwise', async () => {
    const { runbook } = await open(remedy(`[ "${tries}" = 2 ] || echo slow`, '`slow`', restart));
    expect(await runbook('run a.md --target here')).toMatchObject({
      exitCode: 0,
      effects: ['restart', 'restart'],
    });
  });
});

describe('the journal of an undo', () => {
  const drain = change('drain', 'echo "drain $HOST" >>effects', 'echo "undrain $HOST" >>effects');

  test('is the one with the given values, or none', async () => {
    const { guide, effects } = await open(drain, host);
    await guide('--param HOST=a', 'y');
    await guide('--param HOST=b', 'y');
    expect(await guide('--undo --param HOST=c', 'y', 'y')).toContain(
      'is of a run with `HOST=b`, not `HOST=c`',
    );
    await guide('--undo --param HOST=a', 'y');
    expect(effects()).toEqual(['drain a', 'drain b', 'undrain a']);
  });

  test('finds its step again after an edit of a linked page, which it asks about', async () => {
    const unnamed = (word: string) =>
      fence('bash risk=mutating', `echo ${word} | tee -a effects >state`) +
      fence('bash undo', `echo un${word} >>effects`);
    const body =
      look('diagnose', 'cat state') + table('`bad` | [Fix](b.md)', 'anything else | Continue');
    const { guide, folder, effects } = await open(body, '', {
      state: 'bad',
      'b.md': page(`## Steps\n\n${unnamed('pause')}`),
    });
    await guide('', 'y');
    writeFileSync(join(folder, 'b.md'), page(`## Steps\n\n${unnamed('add')}${unnamed('pause')}`));
    expect(await guide('--undo', 'y', 'y')).toContain('`b.md` has changed since');
    expect(effects()).toEqual(['pause', 'unpause']);
  });

  test.each(['--rollback --resume', '--rollback'])(
    'warns `%s` of changes that are undone',
    async (words) => {
      const { guide, effects } = await open(
        `${drain}## Rollback\n\n${fence('bash name=back risk=mutating', 'echo back >>effects')}`,
        host,
      );
      await guide('--param HOST=a', 'y');
      await guide('--undo', 'y');
      expect(await guide(`${words} --param HOST=a`, 'n')).toContain('`drain` are already undone');
      expect(effects()).toEqual(['drain a', 'undrain a']);
    },
  );

  test('keeps an entry that lacks only its line end, and names one that is cut off', async () => {
    const { guide, folder, effects, runbook } = await open(drain, host);
    await guide('--param HOST=a', 'y');
    await guide('--undo', 'y');
    const path = join(folder, journalPath(folder));
    writeFileSync(path, readFileSync(path, 'utf8').replace(/\n[^\n]*\n$/, ''));
    expect(await guide('--undo', 'y')).toContain('has no change left');
    expect(effects()).toEqual(['drain a', 'undrain a']);
    appendFileSync(path, '\n{"at":"20');
    expect((await runbook(`journal ${path}`)).stderr).toContain('is incomplete, and is left out');
  });

  test('needs a terminal, and no hint leads back into the change', async () => {
    const { stderr } = await (await open(drain, host)).runbook('guide a.md --undo');
    expect(stderr).toContain('ssh -t');
    expect(stderr).not.toContain('runbook run');
  });
});

describe('a change with a variable that nothing sets', () => {
  const wipe = fence(
    'bash name=wipe risk=mutating',
    'echo "wipe /srv/$TENNANT $RM_FLAGS" >>effects',
  );

  test('runs only if the environment has it', async () => {
    const { runbook, guide } = await open(wipe);
    expect(await runbook('run a.md --target here')).toMatchObject({ exitCode: 1, effects: [] });
    expect(await guide('', 'y')).toContain('nothing on the page sets it');
    expect((await runbook('run a.md --target here', { TENNANT: 'a' })).effects).toEqual([
      'wipe /srv/a',
    ]);
  });

  test('is none if the variable belongs to awk or to another shell', async () => {
    const { runbook } = await open(
      fence('bash name=last risk=mutating', `echo a b | awk '{ print $NF }' >>effects`),
    );
    expect((await runbook('run a.md --target here')).effects).toEqual(['b']);
  });
});
