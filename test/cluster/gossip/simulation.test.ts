import { describe, expect, it } from 'vitest';
import type { Pattern } from '../../../cluster/gossip/pattern.ts';
import { mergePattern } from '../../../cluster/gossip/siblings.ts';
import { randomInteger } from '../../../cluster/io/random.ts';
import { firstSeed } from '../../support/seeds.ts';
import { GossipNetwork } from './network.ts';

/** `GOSSIP_SEED=17` runs one schedule again. */
const only = process.env['GOSSIP_SEED'];
const seeds =
  only === undefined ? Array.from({ length: 15 }, (_, index) => firstSeed + index) : [Number(only)];

function pick(network: GossipNetwork): readonly [number, number] {
  const from = randomInteger(network.random, network.sets.length);
  const to =
    (from + 1 + randomInteger(network.random, network.sets.length - 1)) % network.sets.length;
  return [from, to];
}

async function runSchedule(seed: number): Promise<void> {
  const network = new GossipNetwork(seed, 5, 7);
  network.faults = { drop: 0.2, double: 0.2, late: 0.2 };
  const everSaid = new Map<string, Pattern>();
  for (let step = 0; step < 120; step += 1) {
    if (network.random.fraction() < 0.4) {
      await network.write(randomInteger(network.random, 5));
      for (const set of network.sets) {
        for (const pattern of set.all()) {
          const merged = mergePattern(everSaid.get(pattern.id), pattern);
          if (merged !== null) everSaid.set(pattern.id, merged);
        }
      }
    } else await network.exchange(...pick(network));
  }
  network.faults = { drop: 0, double: 0, late: 0 };
  for (let round = 0; round < 3; round += 1) {
    for (let node = 0; node < 5; node += 1) await network.exchange(node, (node + 1) % 5);
  }
  expect(new Set(network.roots()).size).toBe(1);
  // Not only equal: the join of everything that anybody ever said.
  const [set] = network.sets;
  const sorted = (patterns: Iterable<Pattern>): readonly Pattern[] =>
    [...patterns].sort((left, right) => (left.id < right.id ? -1 : 1));
  expect(sorted(set?.all() ?? [])).toEqual(sorted(everSaid.values()));
  expect(network.largestMessage).toBeLessThanOrEqual(7);
}

describe('gossip among five nodes', () => {
  it('ends in the same patterns everywhere, whatever the network lost, doubled and reordered', async () => {
    for (const seed of seeds) {
      await runSchedule(seed).catch((thrown: unknown) => {
        throw new Error(`Schedule ${seed} failed: run it again with GOSSIP_SEED=${seed}.`, {
          cause: thrown,
        });
      });
    }
  });

  it('brings a node that has nothing up to date in one exchange', async () => {
    const network = new GossipNetwork(1, 2, 100);
    for (let write = 0; write < 200; write += 1) await network.write(0);
    expect(await network.exchange(1, 0)).toBe(true);
    expect(new Set(network.roots()).size).toBe(1);
  });

  it('carries both ways in one exchange', async () => {
    const network = new GossipNetwork(2, 2, 100);
    for (let write = 0; write < 60; write += 1) await network.write(write % 2);
    await network.exchange(0, 1);
    expect(new Set(network.roots()).size).toBe(1);
    expect(network.sets[0]?.inConflict().length).toBeGreaterThan(0);
  });
});
