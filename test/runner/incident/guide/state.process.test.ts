// @module-tag full
// The guide does not guess: what has changed under the person is told before the next step.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import type { Screen } from '../../../support/screen.ts';
import { approve, connect } from '../../servers/mcp/assistant.ts';
import { openGuide } from './guide-page.ts';
import {
  change,
  effectsIn,
  enter,
  findVictim,
  killShell,
  livePage,
  nodeParameter,
  step,
} from './live-pages.ts';

function guide(folder: string, args: readonly string[] = [], env = {}): Screen {
  return openGuide(folder, ['docs/page.md', ...args], { env, columns: 400 });
}

async function answer(screen: Screen, ...answers: readonly string[]): Promise<Screen> {
  for (const text of answers) {
    await screen.waitFor(/ ›$/);
    screen.answer(text);
  }
  return screen;
}

async function finish(screen: Screen, ...answers: readonly string[]): Promise<number> {
  return await (await answer(screen, ...answers)).exit();
}

describe('a new shell', () => {
  test.each([[[]], [['--target', 'staging']]])(
    'is told, and the question is asked again %j',
    async (args) => {
      const folder = await scratchFolder(
        livePage([enter, step('change risk=mutating', 'note "$COLOUR $ZONE"')]),
      );
      const screen = await answer(guide(folder, args), '');
      await screen.waitFor(/y run.* ›/);
      await killShell(folder);
      screen.answer('y');
      await screen.waitFor('The shell has ended since the last step');
      await screen.waitFor(/y run.* ›/);
      expect(effectsIn(folder)).toBeUndefined();
      screen.answer('y');
      expect(await screen.exit()).toBe(0);
      expect(effectsIn(folder)).toBe('red 2 in cache\n');
    },
  );

  test('gets the variables of earlier steps; those of the step that ended it are asked for', async () => {
    const slow = step('slow timeout=1s', 'ZONE=east; sleep 30');
    const steps = [step('enter', 'export CONTEXT=chosen'), slow, change('$CONTEXT $ZONE')];
    const folder = await scratchFolder(livePage(steps));
    const screen = await answer(guide(folder), '', '', 's', 'too slow');
    await screen.waitFor('To run it, first set ZONE with `v`.');
    expect(await finish(screen, 'v', 'ZONE=west', 'anyway', 'y')).not.toBe(0);
    expect(screen.shown()).toContain('! Above this step, `slow`');
    expect(effectsIn(folder)).toBe('chosen west\n');
  });
});

describe('a resumed run', () => {
  test('counts the failures of the whole journal', async () => {
    const folder = await scratchFolder(livePage([step('first', 'false'), step('verify', 'true')]));
    await finish(guide(folder), '', 's', 'known', 'q');
    const screen = guide(folder, ['--resume']);
    expect(await finish(screen, '')).toBe(1);
    expect(screen.shown()).toContain('of 2 steps, 1 passed, 1 failed.');
  });

  test('asks for a value that is masked in the journal', async () => {
    const find = step('find', 'echo "app:$TOKEN@db"', '<ADDRESS word>');
    const folder = await scratchFolder(livePage([find, change('$ADDRESS')]));
    const env = { TOKEN: 'hunter2-hunter2' };
    await finish(guide(folder, [], env), '', 'q');
    const screen = guide(folder, ['--resume'], env);
    await screen.glimpse('ADDRESS, a secret, again');
    await finish(screen, 'app:hunter2-hunter2@db', 'y');
    expect(screen.shown()).not.toContain('hunter2');
    expect(effectsIn(folder)).toBe('app:hunter2-hunter2@db\n');
  });

  test('asks before it goes on with another value, or on a target that has changed', async () => {
    const files = livePage([step('look', 'true'), change('$NODE')], nodeParameter);
    const folder = await scratchFolder({ ...files, 'alert.json': '{"instance":"second"}' });
    const target = ['--target', 'staging'];
    await finish(guide(folder, [...target, '--param', 'NODE=first']), '', 'q');
    const value = '`NODE` was `first`, and is now `second`';
    for (const [args, env, told] of [
      [['--param', 'NODE=second'], {}, value],
      [['--alert', 'alert.json'], {}, value],
      [[], { STAGING: 'nice' }, 'another shell or environment'],
    ] as const) {
      const screen = guide(folder, [...target, '--resume', ...args], env);
      await screen.waitFor(told);
      expect(await finish(screen, 'n')).toBe(130);
    }
    await finish(guide(folder, [...target, '--resume', '--param', 'NODE=second']), 'y', 'y');
    expect(effectsIn(folder)).toBe('second\n');
  });

  test('enters the directory again, and names what is lost or has another value', async () => {
    const look = step('look', 'STAGE=blue; echo "$REGION"');
    const last = step('change risk=mutating', 'echo "$STAGE $ZONE $REGION" >>../effects');
    const folder = await scratchFolder(livePage([enter, look, last]));
    await finish(guide(folder, [], { REGION: 'east' }), '', '', 'q');
    const screen = guide(folder, ['--resume'], { REGION: 'west', ZONE: 'stale' });
    await screen.waitFor(/`COLOUR`,.*`ZONE`,.*`note`/s);
    await screen.waitFor('`REGION` has another value');
    await finish(screen, 'v', 'ZONE=2', 'y');
    expect(effectsIn(folder)).toBe('blue 2 west\n');
  });

  test.each(['local', 'prod'])(
    'has the captures and the history of an assistant on %s',
    async (name) => {
      const failing = step('try risk=mutating', 'false');
      const folder = await scratchFolder(livePage([findVictim, failing, change('remove $VICTIM')]));
      const { client, start } = await connect(folder, ['--target', name]);
      const page = await start('page');
      await page.run('find');
      await approve(folder, await page.run('try'), name);
      await page.run('try');
      await page.end();
      await client.close();
      const screen = guide(folder, [
        '--resume',
        ...(name === 'local' ? [] : ['--target', name, '--confirm', name]),
      ]);
      await screen.waitFor('This step already ran in this run');
      expect(await finish(screen, 's', 'done by hand', 'anyway', 'y')).toBe(1);
      expect(effectsIn(folder)).toBe('remove tenant-42\n');
    },
  );
});

test('`--yes-read-only` runs neither a recognised change nor a step that the policy asks about', async () => {
  const steps = [
    step('look risk=read-only', 'true'),
    step('plain', 'echo ran >>effects'),
    step('known', 'kubectl delete namespace shop'),
  ];
  const folder = await scratchFolder(livePage(steps));
  const allowed = ['--target', 'careful', '--confirm', 'careful', '--allow', 'destructive'];
  const careful = guide(folder, ['--yes-read-only', ...allowed]);
  await careful.waitFor(/plain {2}unclassed.*y run on careful/s);
  expect(effectsIn(folder)).toBeUndefined();
  await guide(folder, ['--yes-read-only']).waitFor(/destructive \(kubectl delete\).*type `known`/s);
});

test('a journal that cannot be written is an error that names `--journal`', async () => {
  const folder = await scratchFolder(livePage([step('look', 'true')]));
  await writeFile(join(folder, '.runbook'), '');
  const screen = guide(folder);
  expect(await screen.exit()).toBe(2);
  expect(screen.shown()).toContain('hint: use `--journal FILE`');
});

describe('Rollback', () => {
  const files = livePage([
    findVictim,
    change('remove $VICTIM'),
    '## Rollback\n\n',
    change('restore $VICTIM', 'undo'),
  ]);

  test('is named at the end, and runs on the values of the journal', async () => {
    const folder = await scratchFolder(files);
    const screen = guide(folder);
    expect(await finish(screen, '', 'y')).toBe(0);
    expect(screen.shown()).toContain(
      '    runbook guide docs/page.md --resume --rollback --journal ',
    );
    const bare = guide(folder, ['--rollback']);
    await bare.waitFor('first set VICTIM');
    await finish(bare, 'q');
    expect(await finish(guide(folder, ['--resume', '--rollback']), 'y')).toBe(0);
    expect(effectsIn(folder)).toBe('remove tenant-42\nrestore tenant-42\n');
  });

  test('is offered to an assistant only if it asks for it', async () => {
    const { start } = await connect(await scratchFolder(files));
    expect((await start('page')).data['steps']).toMatchObject([
      { step: 'find' },
      { step: 'change' },
    ]);
    expect((await start('page', { rollback: true })).data['steps']).toMatchObject([
      { step: 'undo' },
    ]);
  });
});

test('a page with a Drill section does not begin', async () => {
  const folder = await scratchFolder(
    livePage([step('look', 'true'), '## Drill\n\n', change('broken')]),
  );
  const screen = guide(folder);
  expect(await screen.exit()).toBe(2);
  expect(screen.shown()).toContain('Unexpected Drill section');
  expect(effectsIn(folder)).toBeUndefined();
});
