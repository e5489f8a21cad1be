// A change loads its target from a file, and then loses its shell. Nobody knows what it has loaded.
import { expect, test } from 'vitest';
import { fence, livePage } from '../../cli/live-page.ts';
import { inFolder } from '../../consent/person.ts';

const files = {
  'tool.sh': `echo "\${CLUSTER:-default} $1" >>effects`,
  'b.env': 'export CLUSTER=b',
};
const warning = /may\s+act\s+on\s+another\s+target/;
const chooseA = fence('bash name=choose risk=read-only', 'export CLUSTER=a');
const hang = (load: string, undo = 'sh tool.sh up') =>
  fence('bash name=scale risk=mutating timeout=2s', `${load} && sh tool.sh down && sleep 20`) +
  fence('bash undo timeout=30s', undo);

/** The person quits when the answers are used up. */
async function open(body: string) {
  const { folder, effects } = await livePage(body, '', files);
  const guide = (words: readonly string[], ...answers: string[]) =>
    inFolder(folder, ['guide', 'a.md', '--yes-read-only', ...words], () => answers.shift());
  return { guide, effects };
}

test.each(['. ./b.env', 'eval "$(cat b.env)"'])(
  'after `%s`, the undo does not take the target of an earlier step',
  async (load) => {
    const { guide, effects } = await open(chooseA + hang(load));
    expect(await guide([], 'y', 'u', 'y')).toContain('first set CLUSTER');
    expect(await guide(['--undo'], 'y')).toContain('first set CLUSTER');
    expect(effects()).toEqual(['b down']);
    await guide(['--undo'], 'v', 'CLUSTER=b', 'y');
    expect(effects()).toEqual(['b down', 'b up']);
  },
);

test('without an earlier value, the guide says what the undo lacks before it asks', async () => {
  const { guide, effects } = await open(hang('. ./b.env'));
  const first = await guide([], 'y', 'u');
  expect(first).toMatch(warning);
  expect(first).not.toContain('To undo the changes');
  expect(await guide(['--undo'])).toMatch(warning);
  expect(effects()).toEqual(['b down']);
});

test('an undo that loads the same file is not held', async () => {
  const { guide, effects } = await open(chooseA + hang('. ./b.env', '. ./b.env && sh tool.sh up'));
  expect(await guide([], 'y', 'u', 'y')).not.toMatch(warning);
  expect(effects()).toEqual(['b down', 'b up']);
});

test('a change that loads nothing keeps the target of an earlier step', async () => {
  const { guide, effects } = await open(chooseA + hang('true'));
  await guide([], 'y', 'u', 'y');
  expect(effects()).toEqual(['a down', 'a up']);
});

test('a value that a function should have set is not taken from an earlier step', async () => {
  const remember = fence('bash name=define risk=read-only', 'remember() { OLD=$1; }');
  const undo = fence('bash undo timeout=30s', 'echo "back to $OLD" >>effects');
  const { guide, effects } = await open(
    remember +
      fence('bash name=first risk=mutating', 'remember one') +
      undo +
      fence('bash name=second risk=mutating timeout=2s', 'remember two && sleep 20') +
      undo,
  );
  expect(await guide([], 'y', 'y', 'u', 'y')).toContain('first set OLD');
  expect(await guide(['--undo'], 'y')).toContain('`second`: its undo lacks `OLD`');
  expect(effects()).toEqual([]);
});
