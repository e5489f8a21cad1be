import { expect, test } from 'vitest';
import { type PruneState, pruneRules } from '../../../../ops/procedures/backup/prune.ts';
import { unmarked } from './world.ts';

type Snapshot = PruneState['snapshots'][number];

/** Lists the snapshots newest first, as the cluster does. */
function observe(...each: readonly Partial<Snapshot>[]): PruneState {
  const snapshots = each
    .map(
      (more, at): Snapshot => ({
        id: `snap_${at + 1}`,
        status: 'complete',
        description: null,
        ...more,
      }),
    )
    .toReversed();
  const ids = snapshots.map(({ id }) => id);
  return {
    snapshots,
    hosts: [
      { node: 'db-a', ids },
      { node: 'db-b', ids: ids.slice(0, 1) },
    ],
    absent: [],
  };
}

const plan = (keepLast: number, state: PruneState) =>
  pruneRules({ keepLast }).plan(state, unmarked);
const upgrade = { description: 'before the upgrade to 0.3.0' };

test.each<[string, PruneState, number, readonly string[]]>([
  ['the newest stay', observe({}, {}, {}, {}), 2, ['snap_1', 'snap_2']],
  ['fewer than are to be kept all stay', observe({}, {}), 3, []],
  ['one that is not complete is not counted', observe({}, {}, { status: 'failed' }), 1, ['snap_1']],
  [
    'without a complete one, nothing goes',
    observe({ status: 'failed' }, { status: 'in_progress' }),
    1,
    [],
  ],
  [
    'only the last upgrade keeps its snapshot',
    observe(upgrade, upgrade, {}, {}),
    1,
    ['snap_1', 'snap_3'],
  ],
  [
    'a failed snapshot is no way back',
    observe(upgrade, { ...upgrade, status: 'failed' }, {}),
    1,
    ['snap_2'],
  ],
  [
    'the description must start with the words',
    observe({ description: 'day before the upgrade' }, {}),
    1,
    ['snap_1'],
  ],
])('%s', (_, state, keepLast, ids) => {
  expect(plan(keepLast, state).tasks).toMatchObject(
    ids.length === 0 ? [] : [{ node: 'db-a', ids }],
  );
});

test('the plan says what stays although it is old, and why', () => {
  expect(plan(1, { ...observe(upgrade, {}, {}), absent: ['db-c'] }).summary).toEqual({
    text: [
      'db-a: 1 snapshots, up to snap_2',
      'snap_1 stays: it is the way back to the time before the last upgrade',
      'db-c is not serving, so its snapshots stay',
      'would remove 1 snapshots from the nodes',
    ].join('\n'),
    json: { removed: ['snap_2'], spared: ['snap_1'], dry_run: true },
  });
  expect(plan(1, observe(upgrade)).summary?.text).toBe('would remove 0 snapshots from the nodes');
});

test('snapshots are called removed only if they are seen to be gone', () => {
  const [rules, state] = [pruneRules({ keepLast: 1 }), observe({}, {})];
  const verify = (hosts: PruneState['hosts']) => rules.verify(hosts, state, plan(1, state));
  expect(verify(state.hosts)).toEqual({ answer: 'no', seen: ['db-a still has snap_1'] });
  expect(verify([{ node: 'db-b', ids: [] }]).answer).toBe('no');
  expect(verify([{ node: 'db-a', ids: ['snap_2'] }])).toMatchObject({
    result: {
      text: expect.stringMatching(/\nremoved 1 snapshots from the nodes$/),
      json: { dry_run: false },
    },
  });
});

test('a full disk, on which no mark can be written, does not prevent it', () => {
  const rules = pruneRules({ keepLast: 1 });
  expect(rules.work(observe())).toEqual({
    why: 'prune snapshots',
    nodes: ['db-a', 'db-b'],
    isRepair: true,
  });
  expect(rules.advise(observe(), undefined).ways).toContain('again');
});
