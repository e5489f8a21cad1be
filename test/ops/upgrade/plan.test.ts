import { expect, test } from 'vitest';
import { findBegunTarget, requireCompatible } from '../../../ops/commands/upgrade/plan.ts';

const mixed = { current: '0.1.0', running: ['0.1.0', '0.2.0'] };
const link = (node: string, release: string, switchedAt: number) => ({ node, release, switchedAt });

test('an unfinished upgrade goes on to the newest release that a node runs', () => {
  expect(findBegunTarget(mixed, [link('a', '0.1.0', 1), link('b', '0.2.0', 2)])).toBe('0.2.0');
});

test('a rollback that has begun is not turned around', () => {
  expect(() => findBegunTarget(mixed, [link('a', '0.1.0', 3), link('b', '0.2.0', 2)])).toThrow(
    'refused: a rollback has begun: a was switched last',
  );
});

test('without an upgrade under way, the release must be named', () => {
  expect(() => findBegunTarget({ current: '0.2.0', running: ['0.2.0'] }, [])).toThrow(
    'no upgrade is under way',
  );
});

test.for([
  ['0.3.0', 'INCOMPATIBLE'],
  ['0.0.9', 'older than'],
])('%s is refused for a cluster of 0.1.0', ([target = '', reason]) => {
  expect(() => requireCompatible(mixed, target)).toThrow(reason);
});
