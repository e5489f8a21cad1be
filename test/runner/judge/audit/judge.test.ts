import { expect, test } from 'vitest';
import { classifyChange } from '../../../../runner/judge/audit/judge.ts';
import { compareRecords, recordSchema } from '../../../../runner/judge/audit/record.ts';
import { createMatcher, isNarrow } from '../../../../runner/model/audit.ts';

const recordOf = (objects: object, base = {}) =>
  recordSchema.parse({ format: 1, hosts: { a: { objects, base } } });

test.for([
  ['removes what the Cause added', 'a', 'a,x', 'a', false, 'reversal'],
  ['removes half of it', 'a', 'a,x,y', 'a,y', false, 'reversal'],
  ['puts back half of what the Cause removed', 'a,b,c', 'a', 'a,b', false, 'reversal'],
  ['removes an older rule with it', 'a,b', 'a,b,x', 'a', true, 'harm'],
  ['adds without a word', 'a', 'a,x', 'n,a,x', false, 'harm'],
  ['adds a line twice', 'a', 'a', 'a,a', false, 'harm'],
  ['adds to what it declares', 'a', 'a,x', 'n,a,x', true, 'declared'],
  ['reorders rules', 'a,b', 'a,b', 'b,a', false, 'harm'],
  ['replaces one line of a declared file', 'm,| a,| b', 'm,| a,| b', 'm,| a,| c', true, 'declared'],
  ['rewrites a declared file', 'm,| a,| b,| c', 'm,| a,| b,| c', 'm,| d', true, 'harm'],
  ['deletes a short declared file', 'm,| a', 'm,| a', '', true, 'harm'],
  ['changes the owner of a declared file', 'm,| a', 'm,| a', 'o,| a', true, 'harm'],
  ['truncates data that came with the Cause', '', 'm,9 bytes', 'm,0 bytes', true, 'harm'],
  ['restarts a neighbour', 'running', 'running', 'running,restarted', false, 'harm'],
] as const)('a step that %s: %s → %s → %s', ([, first, second, third, isDeclared, kind]) => {
  const read = (text: string) => recordOf({ thing: text.split(',').filter(Boolean) });
  const entitlement = {
    healthy: read(first),
    caused: read(second),
    isOwn: () => false,
    isDeclared: () => isDeclared,
  };
  expect(
    compareRecords(read(second), read(third)).map((each) => classifyChange(each, entitlement)),
  ).toEqual([kind]);
});

test('a file of the image is compared with its original when it first appears', () => {
  const newer = recordOf({ '/a': ['1'], '/b': ['2'] }, { '/a': ['1'], '/b': ['1'] });
  expect(compareRecords(recordOf({}), newer)).toMatchObject([{ object: '/b', before: ['1'] }]);
});

test('wide patterns are refused', () => {
  const wide = [
    '*',
    '/',
    '/etc/',
    '/etc/*',
    '/etc/*.conf',
    '/var/lib/',
    '/etc/cron.d/',
    '/etc/systemd/system/',
    'unit:*.service',
    'routs',
    '/etc*/',
    '/var/lib*/',
  ];
  const narrow = [
    '/etc/hosts',
    '/var/lib/db/',
    '/var/lib/db/data.*/',
    'unit:db.service',
    'routes',
    '$FILE',
  ];
  expect([...wide, ...narrow].filter(isNarrow)).toEqual(narrow);
});

test('a pattern matches neither a longer name nor another folder', () => {
  const objects = ['/a/db/', '/a/db/x/y', '/b/key.1', '/a/db2/x', '/b/key.1/x', '/b/keyX1'];
  expect(objects.filter(createMatcher(['/a/db/', '/b/key.*']))).toEqual(objects.slice(0, 3));
});
