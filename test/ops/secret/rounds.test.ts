import { expect, test } from 'vitest';
import { type NodeSecrets, planRounds, rounds } from '../../../ops/procedures/secret/rounds.ts';

const untouched = (node: string): NodeSecrets => ({
  node,
  signs: 'old',
  accepts: 'none',
  isRunning: true,
  needsRestart: false,
});

const understands = (reader: NodeSecrets, writer: NodeSecrets) =>
  [reader.signs, reader.accepts].includes(writer.signs);

test('any two nodes understand each other after every restart, and the plan continues from there', () => {
  let nodes = ['a', 'b', 'c'].map(untouched);
  const plan = planRounds(nodes);
  expect(plan).toHaveLength(9);
  for (const [at, { node, round }] of plan.entries()) {
    nodes = nodes.map((one) => (one.node === node ? { ...one, ...rounds[round] } : one));
    expect(nodes.every((reader) => nodes.every((writer) => understands(reader, writer)))).toBe(
      true,
    );
    expect(planRounds(nodes)).toEqual(plan.slice(at + 1));
  }
});

test('a node whose files were written, and that has not restarted, comes first', () => {
  const interrupted = { ...untouched('b'), ...rounds.accept, needsRestart: true };
  expect(planRounds([untouched('a'), interrupted])[0]).toEqual({ node: 'b', round: 'accept' });
});

test('a node that another restart has left drained comes first', () => {
  const drained = { ...untouched('b'), needsRestart: true };
  expect(planRounds([untouched('a'), drained])[0]).toEqual({ node: 'b', round: 'accept' });
});

test('a node that is down for another reason is refused', () => {
  expect(() => planRounds([untouched('a'), { ...untouched('b'), isRunning: false }])).toThrow(
    'refused: b is down',
  );
});

test('a secret that somebody else has put there is refused', () => {
  expect(() => planRounds([{ ...untouched('a'), accepts: 'another' }])).toThrow(
    'neither your old one nor your new one',
  );
});
