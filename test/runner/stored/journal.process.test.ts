// The usual sample is a journal that release 0.3.0 has written: two of three turns of a remedy, with a resume between them.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { livePage } from '../cli/live-page.ts';
import { runCli } from '../cli/run-cli.ts';
import { inFolder } from '../consent/person.ts';
import { journalPath } from '../incident/guide/guide-page.ts';

const readSample = (name: string) => readFileSync(join(import.meta.dirname, `${name}.txt`), 'utf8');

async function open(page = 'roll.md', sample = 'journal-with-checkpoints.jsonl') {
  const opened = await livePage('', '', { 'a.md': readSample(page), a: '', b: '' });
  const { folder } = opened;
  const journal = readSample(sample)
    .replaceAll('/srv/ops', folder)
    .replaceAll('"host":"vm"', `"host":"${hostname()}"`);
  writeFileSync(join(folder, 'old.jsonl'), journal);
  const words = ['guide', 'a.md', '--target', 'here', '--yes-read-only', '--journal', 'old.jsonl'];
  const guide = (mode: string, ...answers: string[]) =>
    inFolder(folder, [...words, mode], () => answers.shift());
  return { ...opened, guide };
}

test('it is printed whole', async () => {
  const { stdout } = await (await open()).runbook('journal old.jsonl');
  expect(stdout).toContain('- Operator: operator on ');
  expect(stdout).toContain('- Outcome: quit before the end, at `raise`\n');
  expect(stdout).toContain('- Changes in effect: `raise for NODE=a`, `raise for NODE=b`\n');
  expect(stdout).toContain('Row `low since <SINCE integer>`: Raise. `SINCE=42`');
  expect(stdout).toContain('```text\n  low since 42\n  ```');
});

test('its changes are undone with the values that they had', async () => {
  const { guide, effects } = await open();
  await guide('--undo', 'y', 'y');
  expect(effects()).toEqual(['back to old-b', 'back to old-a']);
});

test('it goes on in the third turn, and then all changes are undone', async () => {
  const { guide, effects } = await open();
  expect(await guide('--resume', 'a b c', 'y')).toContain('the list of a loop, again');
  await guide('--undo', 'y', 'y', 'y');
  expect(effects()).toEqual(['raise c 42', 'back to old-c', 'back to old-b', 'back to old-a']);
});

test('a journal of 0.4.0 is undone with its array, and waits for the value that it has withheld', async () => {
  const { guide, effects } = await open('swap.md', 'journal-with-withheld-value.jsonl');
  const screen = await guide('--undo', 'v', 'TOKEN', 'made-up-word', 'y', 'y');
  expect(screen).toContain('`token`: its undo lacks `TOKEN`');
  expect(effects()).toEqual(['made-up-word', 'one line', 'two']);
});

test.each(['--undo', '--close'])(
  'a failed run of 0.5.0 keeps its change from being repeated on its host, until `%s`',
  async (option) => {
    const { folder, runbook, effects } = await open('limit.md', 'journal-without-place.jsonl');
    const journals = join(folder, '.runbook/journal');
    mkdirSync(journals, { recursive: true });
    renameSync(join(folder, 'old.jsonl'), join(journals, '20270110T020437Z-a.jsonl'));
    writeFileSync(join(folder, 'healthy'), '');
    const run = (host: string) => runbook(`run a.md --target here --param HOST=${host}`);
    await run('b');
    const { exitCode, stderr } = await run('a');
    expect([exitCode, effects()]).toEqual([4, ['raise b']]);
    const [, words = ''] = new RegExp(`runbook (guide .* ${option} .*)`).exec(stderr) ?? [];
    await inFolder(folder, words.split(' '), () => 'y');
    await run('a');
    expect(effects()).toEqual(['raise b', ...(option === '--undo' ? ['lower a'] : []), 'raise a']);
  },
);

test('a journal of 0.6.0 that was handed over keeps its refusal, its typed command and its undo', async () => {
  const { folder, runbook, effects } = await open('promote.md', 'journal-with-refusal.jsonl');
  const config = "export const config = { template: [], targets: { live: { policy: 'open' } } };";
  writeFileSync(join(folder, 'runbook.config.mjs'), config);
  expect((await runbook('journal old.jsonl')).stdout).toMatch(
    /`bob` has refused `promote`: `Not today`.*Typed `command-1`.*lag 41.*Went on without what others/s,
  );
  const guide = (mode: string, ...answers: string[]) =>
    inFolder(folder, ['guide', 'a.md', '--target', 'live', '--journal', 'old.jsonl', mode], () =>
      answers.shift(),
    );
  // The sample's target had another environment, which takes the first `y`.
  expect(await guide('--resume', 'y')).toMatch(/! `bob` has refused this step at .*: Not today/);
  await guide('--undo', 'y');
  expect(effects()).toEqual(['unpause 42']);
});

test('a log that a browser of 0.5.0 has saved goes on with its values, its note and its second person', async () => {
  const { folder, effects } = await livePage('', '', {
    'p.md': readSample('fail-over.md'),
    'saved.json': readSample('incident-from-browser.json'),
  });
  const guide = (words: string, ...answers: string[]) =>
    inFolder(folder, `guide p.md --target here ${words}`.split(' '), () => answers.shift());
  expect(await guide('--resume --journal saved.json', 'y')).toContain(
    'Note of dana: The primary is gone',
  );
  expect(effects()).toEqual(['announce db-2 in west']);
  expect((await runCli(folder, ['journal', journalPath(folder)])).stdout).toMatch(/`erin`/);
});
