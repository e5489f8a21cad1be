import { expect, test } from 'vitest';
import { isRevoked, type KeyRow, revokeRow } from '../../../cluster/contract.ts';
import { compareKeys, planReplacement, putRows } from '../../../ops/commands/key/merge.ts';

const key = (id: string, createdMs: number): KeyRow => ({
  ...{ id, name: 'app', hash: id, scopes: ['admin'], spaces: null },
  ...{ created_at: new Date(createdMs).toISOString(), expires_at: null, rate_limit: null },
});
const file = (changedMs: number, ...keys: KeyRow[]) => ({
  name: 'db',
  isCopy: false,
  changedMs,
  keys,
});
const copy = (changedMs: number, ...keys: KeyRow[]) => ({
  ...file(changedMs, ...keys),
  isCopy: true,
});
const [old, next] = [key('old', 100), key('next', 200)];
const revoked = revokeRow(old, 300);

test.each([
  [
    'one node of three has revoked',
    'revoked',
    [file(400, old), file(400, old), file(300, revoked)],
  ],
  ['only the operator’s copy has revoked', 'revoked', [file(400, old), copy(300, revoked)]],
  [
    'an older release has removed on one node',
    'undecided',
    [file(110, old), file(110, old), file(300)],
  ],
  ['was removed from the operator’s copy', 'undecided', [file(110, old), file(50), copy(300)]],
  ['a node remembers as revoked', 'revoked', [{ ...file(400, old), remembered: ['old'] }]],
  ['came back with a stale file', 'undecided', [file(400, old), file(300)]],
  ['is dated ahead of its own file', 'undecided', [file(10, old), file(50)]],
  [
    'has other rights on one node',
    'undecided',
    [file(110, old), file(110, { ...old, spaces: [] })],
  ],
  ['is newer than the files that lack it', 'new', [file(110, old), file(50), copy(50)]],
  ['only the operator’s copy has', undefined, [file(50), copy(110, old)]],
])('a key that %s is %s', (_, state, files) => {
  expect(compareKeys(files, true)[0]?.state).toBe(state);
});

test('no key is new while a node’s file is unknown', () => {
  expect(compareKeys([file(110, old), file(50)], false)[0]?.state).toBe('undecided');
});

test('a valid row never replaces a revoked one', () => {
  expect(putRows([revoked], [old, next]).map(isRevoked)).toEqual([true, false]);
});

const plan = (keys: KeyRow[], saved?: string, nowMs = 400) =>
  planReplacement(compareKeys([file(300, ...keys)], true), 'app', saved, nowMs);

test('a replacement that is started again keeps its new key', () => {
  expect(plan([old])).toEqual({ old });
  expect(plan([old, next], 'next')).toEqual({ old, next });
  expect(plan([revoked, next], 'next')).toEqual({ old: revoked, next });
});

test('a file from an earlier replacement does not protect the key in it', () => {
  expect(plan([revoked, next], 'next', 86_400_000)).toEqual({ old: next });
  expect(plan([old], 'old')).toEqual({ old });
});

test('of two keys with one name, neither is chosen', () => {
  expect(() => plan([old, next])).toThrow('2 valid keys');
  expect(() => plan([old, next], 'old')).toThrow('2 valid keys');
});
