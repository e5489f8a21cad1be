import { describe, expect, test } from 'vitest';
import { type RevertState, revertRules } from '../../../../ops/procedures/backup/revert.ts';
import type { NodeData } from '../../../../ops/procedures/backup/state.ts';
import {
  countAll,
  empty,
  interrupted,
  makeHosts,
  makeNodes,
  makeRestore,
  measure,
  moment,
  nodes,
  otherInterrupted,
  refusalOf,
  request,
  restoredBy,
  targetMs,
  unmarked,
} from './world.ts';

const rules = revertRules(request);
const observe = (hosts: readonly NodeData[], more: Partial<RevertState> = {}): RevertState => ({
  ...makeHosts(hosts),
  counts: [],
  ...more,
});
const plan = (hosts: readonly NodeData[], past = unmarked) => rules.plan(observe(hosts), past);
const refuse = (...given: Parameters<typeof plan>) => refusalOf(() => plan(...given));
const verify = (before: readonly NodeData[], after: readonly NodeData[], past = unmarked) =>
  rules.verify(measure(after), observe(before), plan(before, past));

const restored = makeNodes(restoredBy());
const other = makeRestore({ momentMs: targetMs + 1_000 });
const usual = {
  answer: 'yes',
  result: {
    text: 'The cluster has its data from before the restore',
    json: { target: targetMs / 1_000, nodes, reverted: true },
  },
};

test('all nodes stop, get their earlier data back and start, and the writes since the restore are counted', () => {
  const state = observe(restored, { counts: countAll(4) });
  expect(rules.plan(state, unmarked)).toMatchObject({
    title: `take back the restore to ${moment}`,
    tasks: [
      { kind: 'stop', nodes },
      { kind: 'revert', swaps: nodes.map((node) => ({ node, epochs: [1] })) },
      { kind: 'start', nodes },
    ],
    notes: [expect.stringContaining('from now on'), '  4 writes to shop, from A to B'],
  });
  expect(rules.work(state)).toMatchObject({
    why: 'restore to 1767607200',
    nodes,
    keepsMarks: true,
  });
});

test('of a half-done restore, only the restored nodes change their data', () => {
  const { tasks } = plan(makeNodes(restoredBy(), restoredBy(), {}));
  expect(tasks[1]).toMatchObject({
    what: expect.stringContaining('of db-a and db-b back'),
    swaps: [{ node: 'db-a' }, { node: 'db-b' }],
  });
});

test('a node that was restored twice to the moment goes back twice, and no further', () => {
  const twice = restoredBy(
    makeRestore({ epoch: 3, previousEpoch: 2 }),
    makeRestore({ epoch: 2, previousEpoch: 1 }),
    other,
  );
  const once = restoredBy(makeRestore({ epoch: 3, previousEpoch: 1 }), other);
  const { tasks, notes } = plan(makeNodes(twice, once, once));
  expect(tasks[1]).toMatchObject({ swaps: [{ epochs: [3, 2] }, { epochs: [3] }, { epochs: [3] }] });
  expect(notes.at(-1)).toBe(
    'There may be more on db-a: the writes after an earlier attempt are not counted',
  );
});

describe('another time', () => {
  test.each([unmarked, otherInterrupted])(
    'is refused, with the restore that the hosts have',
    (past) => {
      expect(refuse(makeNodes(restoredBy(other), restoredBy(other), {}), past).split('\n')).toEqual(
        [
          `refused: no node has the data of a restore to ${moment}`,
          'The last restore of db-a and db-b was to 2026-01-05T10:00:01.000Z',
          'hint: to take that one back, run this command with --to 2026-01-05T10:00:01.000Z',
        ],
      );
    },
  );

  test('names the newest of two restores', () => {
    const newer = restoredBy(makeRestore({ epoch: 2, momentMs: 0 }));
    expect(refuse(makeNodes(restoredBy(other), newer, {}))).toMatch(
      /--to 1970-01-01T00:00:00.000Z$/,
    );
  });

  test('is refused if it is that of a restore below the last one, or of one that was taken back before it', () => {
    const last = { ...other, epoch: 2 };
    expect(refuse(makeNodes(restoredBy(last, makeRestore())))).toContain('no node has');
    expect(refuse(makeNodes({ ...restoredBy(last), reverted: [makeRestore()] }))).toContain(
      'no node has',
    );
  });

  test('is refused if all nodes were rebuilt since their restore', () => {
    expect(refuse(makeNodes({ epoch: 1, history: '1-ab' }))).toContain(
      'hint: the nodes were rebuilt',
    );
  });
});

describe('without a node that has the restore', () => {
  test('a cluster that was never restored is not called reverted', () => {
    expect(plan(makeNodes())).toMatchObject({
      tasks: [],
      notes: [expect.stringContaining('Nothing to do')],
    });
    expect(verify(makeNodes(), makeNodes())).toMatchObject({
      result: { text: expect.stringContaining('no such restore'), json: { reverted: false } },
    });
  });

  test('a second revert has nothing to do, and leaves an earlier restore alone', () => {
    const hosts = makeNodes({ ...restoredBy(other), reverted: [makeRestore({ epoch: 2 })] });
    expect(plan(hosts).tasks).toEqual([]);
    expect(verify(hosts, hosts)).toEqual(usual);
  });

  test('a node that is down in a running cluster is started only under a mark', () => {
    const hosts = makeNodes({}, {}, { isRunning: false });
    expect(refuse(hosts)).toContain('hint: `engram-ops doctor --first`');
    expect(plan(hosts, { ...unmarked, isMarked: true }).tasks).toHaveLength(1);
    expect(plan(hosts.slice(1)).tasks).toHaveLength(1);
  });

  test('a restore that had only stopped the nodes is ended by starting them', () => {
    expect(plan(makeNodes({ isRunning: false })).tasks).toMatchObject([{ kind: 'start' }]);
    const hosts = makeNodes(restoredBy(other), restoredBy(other), empty);
    expect(plan(hosts, interrupted).tasks).toMatchObject([{ kind: 'start' }]);
    expect(verify(makeNodes(), makeNodes(), interrupted)).toEqual(usual);
  });

  test.each([
    [makeNodes(restoredBy(other), {}, {})],
    [makeNodes({}, {}, { isSwapping: true, restores: [other] })],
  ])('no node is started into another restore that is half done', (hosts) => {
    expect(refuse(hosts, interrupted)).toContain('to take that one back');
  });
});

describe('nodes that could not form one cluster again are not stopped', () => {
  const from = (earlierData: 'none' | 'gone') => restoredBy(makeRestore({ earlierData }));
  test.each<[string, readonly NodeData[], RegExp]>([
    [
      'a folder is gone',
      makeNodes(restoredBy(), from('gone'), restoredBy()),
      /no longer on db-b\nhint: move the folder/,
    ],
    [
      'a node was rebuilt',
      makeNodes(restoredBy(), restoredBy(), { ...restoredBy(), restores: [] }),
      /different histories.*\ndb-a and db-b: epoch 0\ndb-c: epoch 1\nhint: .*--without/,
    ],
    [
      'most had no data',
      makeNodes(from('none'), empty, restoredBy()),
      /too few nodes.*\nhint: finish the restore/,
    ],
    ['half had no data', makeNodes(from('none'), restoredBy(), {}).slice(0, 2), /too few nodes/],
  ])('%s', (_, hosts, expected) => {
    expect(refuse(hosts)).toMatch(expected);
  });

  test('one node without earlier data is no obstacle', () => {
    expect(plan(makeNodes(from('none'), restoredBy(), restoredBy())).tasks).toHaveLength(3);
  });
});

test('the request and the hosts are checked as for a restore', () => {
  const refuseWith = (without: readonly string[], more: Partial<RevertState>, past = unmarked) =>
    refusalOf(() => revertRules({ ...request, without }).plan(observe(restored, more), past));
  expect(refuseWith([], { nowMs: 0 })).toContain('in the future');
  expect(refuseWith([], { unreachable: [{ node: 'db-c', reason: 'off' }] })).toContain(
    'could not read',
  );
  expect(refuseWith(['db-x'], {}, interrupted)).toContain('is no node');
  expect(refuseWith(['db-x'], { hosts: makeNodes() })).toContain('is no node');
  expect(refuseWith(['db-c'], { runningLeftOut: ['db-c'] })).toContain('still runs');
});

test('a former node of the earlier data must be left out', () => {
  const without = revertRules({ ...request, without: ['db-d'] });
  const hosts = makeNodes(restoredBy(makeRestore({ nodes: [...nodes, 'db-d'] })));
  expect(refuse(hosts)).toMatch(/may count on db-d.*\nhint: name them in --without/);
  expect(without.plan(observe(hosts), unmarked).notes[0]).toContain('Left out: db-d');
  expect(without.plan(observe(makeNodes()), interrupted).tasks).toHaveLength(1);
});

test('the result is yes only if every node runs in the history from before', () => {
  expect(verify(restored, makeNodes())).toEqual(usual);
  expect(verify(restored, makeNodes({}, {}, restoredBy()))).toEqual({
    answer: 'no',
    seen: ['db-c is in epoch 1-ab, expected the data of epoch 0'],
  });
  const nested = makeNodes(restoredBy(makeRestore({ epoch: 2, previousEpoch: 1 }), other));
  expect(verify(nested, makeNodes(restoredBy(other)))).toEqual(usual);
  expect(verify(nested, makeNodes()).answer).toBe('no');
  expect(verify(nested, restored).answer).toBe('no');
});

test('a stop at any point says the state, and both ways out', () => {
  const advice = [...plan(restored).tasks, undefined].map((task) =>
    rules.advise(observe(restored), task),
  );
  expect(advice.map(({ state }) => state)).toEqual(
    [
      'has changed no data',
      'Start none by hand',
      'All nodes have their earlier data',
      'not confirmed',
    ].map((part) => expect.stringContaining(part)),
  );
  expect(advice.map(({ state }) => state.includes('node rebuild'))).toEqual([
    false,
    false,
    true,
    false,
  ]);
  for (const { ways } of advice) expect(ways).toMatch(/again.*leave out --revert/);
});
