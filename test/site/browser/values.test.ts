import { execa } from 'execa';
import { expect, test } from 'vitest';
import {
  assignmentsFor,
  flaw,
  guideCommand,
  readLink,
  shellWord,
} from '../../../starlight/browser/values.ts';

const failed = { name: 'FAILED', label: 'node', pattern: '[a-z0-9-]+' };

test.each([
  ['?node=node-2', { FAILED: 'node-2' }],
  ['?FAILED=node-3&node=node-2', { FAILED: 'node-3' }],
  ['?instance=node-2%3A7432', {}],
  ['?node=$(reboot)', {}],
  ['?node=node-2%0Areboot', {}],
  ['', {}],
])('the link of an alert that ends with %s gives %j', (query, values) => {
  expect(readLink(query, [failed]).values).toEqual(values);
});

test.each([
  [
    '?node=db-7.prod',
    'The link’s node “db-7.prod” was not filled in: it must be a match of `[a-z0-9-]+`.',
  ],
  ['?node=', 'it is empty'],
  ['?node=a%0Ab', 'it has a line break'],
  ['?node=a&node=b', 'several values'],
  [`?node=${'A'.repeat(500)}`, 'A…”'],
])('a link that ends with %s says why it gives no value', (query, reason) => {
  const { values, refusals } = readLink(query, [failed]);
  expect(values).toEqual({});
  expect(refusals['FAILED']).toContain(reason);
});

test('a value with a space and a substitution is copied as one word that runs nothing', async () => {
  const value = 'my data $(echo ran)';
  const code = 'printf "<%s>" "$FOLDER"';
  const copied = [...assignmentsFor([{ name: 'FOLDER' }], { FOLDER: value }), code].join('\n');
  expect((await execa('bash', ['-c', copied])).stdout).toBe(`<${value}>`);
});

test('a value is valid as a whole, or not at all', () => {
  expect(flaw('node-2', failed)).toBeUndefined();
  expect(flaw('node-2; reboot', failed)).toBeDefined();
  expect(flaw('/var/lib/my data', { name: 'FOLDER' })).toBeUndefined();
  expect(flaw('yesterday', { name: 'TARGET', type: 'integer' })).toBe(
    'it must be an integer such as `3`',
  );
  expect(flaw('db-a db-b', { ...failed, type: 'list' })).toBeUndefined();
  expect(flaw('a\nb', { name: 'FOLDER' })).toBeDefined();
});

test.each([
  ['', 'from page'],
  ['A=own', 'own'],
])('a value that an earlier command assigns gives way to the shell: %j', async (before, value) => {
  const lines = [
    before,
    ...assignmentsFor([{ name: 'A', isSetInShell: true }], { A: 'from page' }),
    'echo "$A"',
  ];
  expect((await execa('bash', ['-c', lines.join(';').replace(/^;/, '')])).stdout).toBe(value);
});

test.each(['node-2', "it's", '$(reboot) `reboot` "$HOME" \\ !! *', ' a  b ', '~/x'])(
  'the shell reads %j as it is',
  async (value) => {
    const { stdout } = await execa('bash', [
      '-c',
      `VALUE=${shellWord(value)}; printf '<%s>' "$VALUE"`,
    ]);
    expect(stdout).toBe(`<${value}>`);
  },
);

test('the guide gets the values that are known', () => {
  expect(guideCommand('content/a page.md', { FAILED: 'node-2', OTHER: '' })).toBe(
    "runbook guide 'a page' --param FAILED=node-2",
  );
});

test('capitals in a host name are accepted, and lowered only if the parameter asks for that', () => {
  const read = (value: string, pattern: string) =>
    readLink(`?V=${value}`, [{ name: 'V', pattern }]);
  expect(read('DB-7.Prod', '[a-z0-9.-]+').values).toEqual({ V: 'db-7.prod' });
  expect(read('DB-7', '.+').values).toEqual({ V: 'DB-7' });
  expect(read('/Data', '[a-z/]+').refusals).toEqual({ V: expect.stringContaining('lower case') });
});
