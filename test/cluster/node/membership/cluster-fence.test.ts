import { expect, test } from 'vitest';
import { createSilentLogger, type Logger } from '../../../../cluster/io/logger.ts';
import { entryTypes, startHlc, startPosition } from '../../../../cluster/model/entry.ts';
import { openIdentity } from '../../../../cluster/node/disk/identity.ts';
import {
  ClusterFence,
  requireSameCluster,
} from '../../../../cluster/node/membership/cluster-fence.ts';
import { createCatalog } from '../../../../cluster/placement/catalog.ts';
import { FakeClock } from '../../io/fake-clock.ts';
import { MemoryDisk } from '../../io/memory-disk.ts';

const ours = '3f2a9c1e-0000-4000-8000-000000000001';

async function makeFence(clusterId: string | null = ours) {
  const disk = new MemoryDisk();
  await disk.makeDirectory('/data');
  const identity = await openIdentity(disk, '/data', 'node-4');
  const logged: string[] = [];
  const logger: Logger = {
    ...createSilentLogger(),
    warn: (message) => logged.push(message),
    error: (message) => logged.push(message),
  };
  const clock = new FakeClock();
  const fence = new ClusterFence({ clock, logger, identity, dataRoot: '/data' });
  await fence.note(clusterId);
  const again = async () => (await openIdentity(disk, '/data', 'node-4')).current.clusterId;
  return { fence, clock, logged, again };
}

function founding(sequence: number) {
  const payload = {
    kind: 'initialize',
    clusterId: ours,
    nodes: ['node-4'],
    at: '2026-01-05T10:00:00Z',
  };
  return { sequence, epoch: 1, hlc: startHlc, type: entryTypes.catalogCommand, payload };
}

test('a node whose seed belongs to another cluster says whose data it has, while the seed says so', async () => {
  const { fence, clock, logged } = await makeFence();
  expect(fence.refusal()).toBeNull();
  for (let times = 0; times < 3; times += 1) fence.meet('10.0.0.1:7946', '9c55aa10', true);
  expect(fence.refusal()).toContain('The data in `/data` belongs to cluster 3f2a9c1e');
  expect(fence.refusal()).toContain('`10.0.0.1:7946` belongs to cluster 9c55aa10');
  expect(logged).toEqual(['refused-by-cluster']);
  clock.advance(60_000);
  expect(fence.refusal()).toBeNull();
});

test('a node that a stranger asks has nothing to complain about', async () => {
  const { fence, logged } = await makeFence();
  fence.meet('10.0.0.4:7946', '9c55aa10', false);
  expect(fence.refusal()).toBeNull();
  expect(logged).toEqual(['other-cluster-refused']);
});

test('the id survives a restart', async () => {
  const { again } = await makeFence();
  expect(await again()).toBe(ours);
});

test('a folder of an older program gets the id that its catalog has, from entries or from a state', async () => {
  const base = {
    position: startPosition,
    copies: { voters: ['node-4'], learners: [] },
    state: null,
  };
  const fromEntries = await makeFence(null);
  await fromEntries.fence.recover({ base, entries: [founding(1)], commit: 1 });
  expect(await fromEntries.again()).toBe(ours);

  const catalog = createCatalog();
  catalog.apply(founding(1));
  const fromState = await makeFence(null);
  await fromState.fence.recover({
    base: { ...base, state: catalog.snapshot() },
    entries: [],
    commit: 1,
  });
  expect(await fromState.again()).toBe(ours);
});

test('a founding that may not have happened gives no id', async () => {
  const { fence } = await makeFence(null);
  const base = { position: startPosition, copies: { voters: [], learners: [] }, state: null };
  await fence.recover({ base, entries: [founding(1), founding(2)], commit: 0 });
  expect(fence.own).toBeNull();
  // Nobody orders anything else before it has happened.
  const order = { ...founding(3), payload: { kind: 'create-space' } };
  await fence.recover({ base, entries: [founding(1), order], commit: 0 });
  expect(fence.own).toBe('3f2a9c1e');
});

test('requests of another cluster are refused, those of new nodes and older programs are not', () => {
  const ask = (cluster?: string) => () =>
    requireSameCluster('3f2a9c1e', {
      from: 'node-4',
      ...(cluster === undefined ? {} : { cluster }),
    });
  expect(ask('9c55aa10')).toThrow('Unexpected cluster `9c55aa10` of `node-4`');
  expect(ask('3f2a9c1e')).not.toThrow();
  expect(ask()).not.toThrow();
});
