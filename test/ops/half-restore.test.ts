import { expect, test } from 'vitest';
import { describeHalfRestore } from '../../ops/client/maintenance/half-restore.ts';

const used = (node: string, recovery = '') => ({ node, kind: 'used', recovery }) as const;
const unstarted = (node: string, recovery = 'aa') =>
  ({ node, kind: 'unstarted', recovery }) as const;

test.each([
  [
    'one node is restored',
    [unstarted('a'), used('b'), used('c')],
    'a has restored data that has never run, unlike b and c',
  ],
  [
    'the nodes are restored to different moments',
    [unstarted('a'), unstarted('b', 'bb')],
    'unlike b',
  ],
  [
    'a data directory is moved aside',
    [used('a'), { node: 'b', kind: 'interrupted' }],
    'interrupted on b',
  ],
] as const)('a restore is half done if %s', (_, states, words) => {
  expect(describeHalfRestore(states)).toContain(words);
});

test.each([
  ['all nodes are restored, and one has started', [unstarted('a'), used('b', 'aa')]],
  ['a node has joined after an old restore', [used('a', 'aa'), used('b')]],
])('no restore is half done if %s', (_, states) => {
  expect(describeHalfRestore(states)).toBeUndefined();
});
