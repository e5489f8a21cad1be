// A journal has what it takes to continue a run anywhere, and to undo its changes.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check, fence, livePage } from '../../cli/live-page.ts';
import { page } from '../../cli/run-cli.ts';
import { inFolder } from '../../consent/person.ts';
import { loop, table } from '../../plan/walk/walk-pages.ts';
import { approve, connect } from '../../servers/mcp/assistant.ts';
import { journalPath } from './guide-page.ts';

const note = (name: string, text: string, more = '') =>
  fence(`bash name=${name} risk=mutating ${more}`, `echo "${name} ${text}" >>effects`);
const raise = (more = '') =>
  fence('bash name=raise risk=mutating', 'OLD=$(cat limit); echo "$OLD+" >limit') +
  fence(`bash undo ${more}`, 'echo "$OLD" | tee limit >>effects');
const ask = (code: string, then: string) =>
  fence('bash name=ask risk=read-only', code) + table(`\`bad\` | ${then}`, 'nothing | Continue');
const parameter = (name: string, keys: string) =>
  `  parameters:\n    ${name}: { description: A value., example: abcd, ${keys} }\n`;
const nodes = parameter('NODES', 'type: list, default: a b c');

async function open(body: string, facts = '', files = {}) {
  const { folder, effects } = await livePage(body, facts, { limit: '1\n', ...files });
  /** Quits when the answers are used up. */
  const guide = (words: string, ...answers: string[]) =>
    inFolder(
      folder,
      ['guide', 'a.md', '--yes-read-only', ...words.split(' ').filter(Boolean)],
      () => answers.shift(),
    );
  const journal = () => join(folder, journalPath(folder));
  return { folder, effects, guide, journal };
}

describe('an undo', () => {
  const remedy = `${ask('echo bad', '[Raise](#raise)')}## Raise\n\n${raise()}`;
  test('is offered when a remedy did not help', async () => {
    const { guide, effects } = await open(remedy);
    expect(await guide('', 'y', 'y')).toMatch(
      /The remedy did not end the trouble[\s\S]*OLD=1\n[\s\S]*“Raise” did not help, and was undone/,
    );
    expect(await guide('--undo')).toContain('has no change left');
    expect(effects()).toEqual(['1']);
  });

  test('is offered when the check of a change fails, also after a resume', async () => {
    const { guide, effects } = await open(
      raise() + check('see', 'slow', 'fast') + note('more', ''),
    );
    expect(await guide('', 'y', 'u')).toContain('runbook guide a.md --undo');
    expect(await guide('--resume', 'y')).toContain('Changes were undone on request');
    expect(effects()).toEqual(['1']);
  });

  test('from a journal goes newest first, once each, and names what stays', async () => {
    const { guide, effects } = await open(
      `${note('wipe', 'it')}${loop()}${raise()}## End\n\n${note('last', '')}`,
      nodes,
    );
    await guide('', 'y', 'y', 'y', 'y');
    expect(await guide('--undo', 'y')).toMatch(
      /• `raise for NODE=c`[\s\S]*• `wipe` has no `undo` block/,
    );
    expect(await guide('--resume')).toContain('have been undone, so it cannot be resumed');
    expect(await guide('--undo', 'y', 'y')).toContain('End of the undo: of 3 steps, 3 passed');
    expect(effects()).toEqual(['wipe it', '1++', '1+', '1']);
  });

  test('from before a change that cannot be undone is not suggested, and warns', async () => {
    const promote = fence(
      'bash name=promote risk=destructive undo="impossible: a new history"',
      'true',
    );
    const { guide } = await open(raise() + promote);
    const screen = await guide('', 'y', 'promote');
    expect([screen.includes('should stay'), screen.includes('--undo')]).toEqual([true, false]);
    expect(await guide('--undo')).toContain('A change after `raise` cannot be undone');
  });

  test('obeys the policy and the target of its journal', async () => {
    const { guide, effects } = await open(raise('risk=destructive'));
    const target = '--target production --confirm production';
    await guide(target, 'y');
    expect(await guide('--undo', 'undo-raise')).toContain('is for `production`');
    expect(await guide(`${target} --undo`, 'undo-raise')).toContain('refuses the destructive step');
    await guide(`${target} --undo --allow destructive`, 'undo-raise');
    expect(effects()).toEqual(['1']);
  });

  test('gets a value that the journal must not hold, and does not show it', async () => {
    const { guide, effects, journal } = await open(raise().replaceAll('OLD', 'TOKEN'), '', {
      limit: 'made-up-word',
    });
    await guide('', 'y');
    expect(readFileSync(journal(), 'utf8')).not.toContain('made-up-word');
    expect([await guide('--undo', 'y'), effects()]).toEqual([
      expect.not.stringContaining('made-up-word'),
      ['made-up-word'],
    ]);
  });

  test.for([
    ['ask', ''],
    ['see', check('see', 'slow', 'fast')],
  ] as const)(
    'is offered to an assistant after `%s`, and needs approval',
    { tags: ['full'] },
    async ([last, more]) => {
      const { folder, effects } = await open('', '', { 'docs/b.md': page(remedy + more) });
      const assistant = await connect(folder, []);
      const { run } = (await assistant.call('start_runbook', { page: 'docs/b.md' })).data;
      const take = (step: string) => assistant.call('run_step', { run, step });
      await take('ask');
      await approve(folder, await take('raise'));
      await take('raise');
      const after = await take(last);
      if (more) expect(after.data).toMatchObject({ can_undo: true });
      const offer = more
        ? await assistant.call('undo_changes', { run, reason: 'still slow' })
        : after;
      expect(offer.data).toMatchObject({ next: 'undo-raise', next_step: { undoes: 'raise' } });
      await approve(folder, await take('undo-raise'));
      expect([(await take('undo-raise')).data, effects()]).toMatchObject([{ next: null }, ['1']]);
    },
  );
});

describe('a resumed run', () => {
  const other = page(
    `${loop()}${check('find', 'pid-$NODE', '<PID word>')}${note('stop', '$PID')}## Teardown\n\n${note('tidy', '$NODES')}`,
    nodes,
  );
  const start = (then: string) =>
    open(
      `${ask('grep -qs pid-c effects || echo bad', then)}${note('wipe', '$NODE')}## Teardown\n\n${note('end', '$NODE')}`,
      parameter('NODE', 'default: own'),
      { 'b.md': other },
    );
  const all = ['stop pid-a', 'stop pid-b', 'stop pid-c', 'wipe own', 'tidy a b c', 'end own'];

  test.each([
    ['[Fix](b.md)', all],
    ['Continue with [it](b.md)', all.toSpliced(3, 1)],
  ])('makes each change of %s once, wherever it was quit', async (then, expected) => {
    const { guide, effects } = await start(then);
    let screen = await guide('');
    for (const _ of expected) screen = await guide('--resume', 'y');
    expect(effects()).toEqual(expected);
    expect(screen).toMatch(/End of the page: of (\d+) steps, \1 passed/);
  });

  test('does the same after a kill at any entry of its journal', {
    tags: ['full'],
    timeout: 300_000,
  }, async () => {
    const { folder, guide, effects, journal } = await start('[Fix](b.md)');
    const yes = all.map(() => 'y');
    await guide('', ...yes);
    const lines = readFileSync(journal(), 'utf8').split(/(?<=\n)/);
    for (let kept = 1; kept < lines.length; kept++) {
      const done = lines
        .slice(0, kept)
        .filter((line) => line.includes('"class":"mutating"')).length;
      writeFileSync(journal(), lines.slice(0, kept).join(''));
      writeFileSync(
        join(folder, 'effects'),
        all
          .slice(0, done)
          .map((line) => `${line}\n`)
          .join(''),
      );
      const screen = await guide('--resume', ...yes);
      expect(effects(), `${kept}\n${screen}`).toEqual(all);
    }
  });

  test('goes on in its turn of a computed list, although a step was added to the loop', async () => {
    const body =
      fence('bash name=list risk=read-only', 'NODES=$(echo a b c)') +
      loop() +
      note('stop', '$NODE');
    const { folder, guide, effects } = await open(body);
    await guide('', 'y', 'y');
    writeFileSync(join(folder, 'a.md'), page(body + note('new', '$NODE')));
    await guide('--resume', 'y', 'y', 'y', 'y');
    expect(effects()).toEqual(['stop a', 'stop b', 'new b', 'stop c', 'new c']);
  });

  test('is refused if the pages no longer lead to its last element', async () => {
    const body = loop() + note('stop', '$NODE');
    const { folder, guide, effects } = await open(
      fence('bash name=list risk=read-only', 'NODES="x y"') + body,
      nodes,
    );
    await guide('', 'y');
    writeFileSync(join(folder, 'a.md'), page(body, nodes));
    expect(await guide('--resume', 'y', 'y')).toContain('add `--from STEP`');
    expect(effects()).toEqual(['stop x']);
  });

  test('asks again for a secret list, which is not in the journal', async () => {
    const { guide, effects, journal } = await open(
      note('use', '$WORD', 'each=WORD'),
      parameter('WORDS', 'type: secret'),
    );
    await guide('', 'made-up-1,made-up-2', 'y');
    await guide('--resume', 'made-up-1,made-up-2', 'y');
    expect(effects()).toEqual(['use made-up-1', 'use made-up-2']);
    expect(readFileSync(journal(), 'utf8')).not.toContain('made-up');
  });
});

test('the guide changes no element with what a row captured for another', async () => {
  const find =
    fence('bash risk=read-only', '[ "$NODE" != a ] || echo pid 42') +
    table('`pid <PID integer>` | Continue', 'nothing | Continue');
  const { guide, effects } = await open(loop() + find + note('end', '$PID'), nodes);
  expect(await guide('', 'y', 'y')).toContain('first set PID');
  expect(await guide('--resume', 'y')).toContain('first set PID');
  expect(effects()).toEqual(['end 42']);
});

test.each(['$(cat limit)', '($(cat limit) more)'])(
  'a journal does not hold the computed value %s',
  async (value) => {
    const body = fence('bash risk=read-only', `NODE=${value}`) + note('stop', '$NODE', 'each=NODE');
    const { guide, effects, journal } = await open(body, nodes, { limit: 'made-up-word' });
    await guide('', 'y');
    expect([effects(), readFileSync(journal(), 'utf8').includes('made-up')]).toEqual([
      ['stop a'],
      false,
    ]);
  },
);
