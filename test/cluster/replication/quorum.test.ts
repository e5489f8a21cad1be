import { expect, test } from 'vitest';
import { isQuorum } from '../../../cluster/replication/quorum.ts';

// One letter for each voter: F agrees and is filled, f agrees and is filling, - does not agree.
test.each([
  ['FF-', true],
  ['Ff-', false],
  ['Fff', false],
  ['FFf', true],
  ['Ff', true],
  ['F-', false],
  ['ff', false],
  ['FFf-', true],
  ['FF--', false],
  ['Fff-', false],
  ['FFf--', false],
])('%s is a quorum: %s', (letters, expected) => {
  const voters = [...letters].map((_, index) => `n${index}`);
  const agreeing = voters.flatMap((node, at) =>
    letters[at] === '-' ? [] : [[node, letters[at] === 'F'] as const],
  );
  expect(isQuorum(voters, new Map(agreeing))).toBe(expected);
});
