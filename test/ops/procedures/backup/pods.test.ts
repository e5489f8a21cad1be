import { describe, expect, test } from 'vitest';
import {
  type PodRecord,
  type PodState,
  podRestoreRules,
  podRevertRules,
} from '../../../../ops/procedures/backup/pods.ts';
import {
  countAll,
  empty,
  interrupted,
  makeBackup,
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

const claimsOf = (epoch: number, pods = nodes) => pods.map((pod) => ({ pod, epoch }));
const record: PodRecord = {
  momentMs: targetMs,
  stage: 'restored',
  snapshot: 'snap_1',
  epoch: 1,
  pods: nodes,
  oldPods: nodes,
};
const begun = { ...record, stage: 'begun' } as const;
const later = { ...record, momentMs: targetMs + 1_000, epoch: 2 };
const done = { records: [record], claims: claimsOf(1), hosts: makeNodes(restoredBy()) };

function observe(more: Partial<PodState> = {}): PodState {
  const found = { backup: makeBackup(), trials: [], goneVolumes: [], counts: countAll(0) };
  return {
    nowMs: targetMs,
    records: [],
    claims: claimsOf(0),
    hosts: makeNodes(),
    ...found,
    ...more,
  };
}

describe('a restore', () => {
  test('leaves out a pod that was removed between the snapshot and the moment', () => {
    const { backup } = observe();
    const chosen = { ...backup?.chosen, nodes: [...nodes, 'engram-3'], holders: nodes };
    const plan = podRestoreRules(request).plan(observe({ backup: { ...backup, chosen } }), {
      isBegun: false,
      isMarked: false,
    });
    expect(plan.tasks.at(-1)).toMatchObject({ count: 3, record: { pods: nodes } });
  });

  const rules = podRestoreRules(request);
  const plan = (more: Partial<PodState> = {}, past = unmarked) => rules.plan(observe(more), past);
  const kindsOf = (...given: Parameters<typeof plan>) =>
    plan(...given).tasks.map(({ kind }) => kind);

  test('keeps the old volumes before it stops a pod, and lists the lost writes', () => {
    expect(kindsOf()).toEqual(['archive', 'keep', 'stop', 'fill', 'start']);
    const { title, tasks, notes } = plan({
      counts: countAll(2),
      backup: makeBackup({}, { faults: ['x'] }),
    });
    expect(title).toBe(`restore the cluster to ${moment}`);
    expect(tasks[1]).toMatchObject({
      record: begun,
      what: expect.stringContaining('engram-restore-1767607200'),
    });
    expect(tasks[3]?.what).toContain('from snap_1 and the logs, as epoch 1');
    expect(notes).toEqual(
      expect.arrayContaining(['Damaged: x', '  2 writes to shop, from A to B']),
    );
    expect(plan({ backup: makeBackup({ cutMs: targetMs }) }).tasks[3]?.what).toContain(
      'from snap_1, as',
    );
  });

  test('starts as many pods as the snapshot or the cluster has', () => {
    expect(plan({ claims: claimsOf(0, [...nodes, 'db-d']) }).tasks[4]).toMatchObject({ count: 4 });
    expect(plan({ claims: claimsOf(0, ['db-a']) }).tasks[4]).toMatchObject({ count: 3 });
  });

  test.each<Partial<PodState>>([
    { records: [later] },
    { claims: claimsOf(2) },
    { hosts: makeNodes({ epoch: 2 }) },
    { backup: makeBackup({}, { highestEpoch: 2 }) },
  ])('takes an epoch that nothing remembers: %#', (state) => {
    expect(plan(state).tasks[0]?.record.epoch).toBe(3);
  });

  test('marks the pods of the record while their claims are gone', () => {
    expect(rules.work(observe())).toMatchObject({ nodes, keepsMarks: true, changesHosts: false });
    expect(rules.work(observe({ records: [begun], claims: [] })).nodes).toEqual(nodes);
  });

  test('continues from its record', () => {
    expect(kindsOf({ records: [begun], claims: [], hosts: [] })).toEqual(['stop', 'fill', 'start']);
    expect(kindsOf(done)).toEqual(['start']);
    expect(kindsOf({ ...done, counts: countAll(1) }, interrupted)).toEqual(['start']);
    expect(kindsOf({ ...done, hosts: [], counts: [] }, { ...unmarked, isMarked: true })).toEqual([
      'start',
    ]);
    expect(kindsOf({ ...done, claims: [...done.claims, { pod: 'db-d', epoch: 0 }] })).toEqual([
      'start',
    ]);
  });

  test.each<[string, Partial<PodState>, RegExp]>([
    ['a future time', { nowMs: 0 }, /in the future/],
    ['no pod', { hosts: [] }, /no pod is running\nhint: .*kubectl get pods/],
    [
      'no known cluster',
      { hosts: makeNodes(empty) },
      /do not know which cluster.*\nhint: .*ENGRAM_CLUSTER_ID/,
    ],
    ['two clusters', { hosts: makeNodes({}, {}, { clusterId: 'c2' }) }, /different clusters/],
    ['no snapshot', { backup: undefined }, /no suitable snapshot/],
    ['short logs', { backup: makeBackup({ problem: 'short' }) }, /do not reach/],
    [
      'a failed trial',
      { trials: [{ node: 'db-a', lines: [], hint: undefined }] },
      /would fail on db-a/,
    ],
    [
      'another half-done restore',
      { records: [{ ...later, stage: 'begun' }] },
      /is half done\nhint: .*--to 2026-01-05T10:00:01.000Z/,
    ],
    ['writes since the same restore', { ...done, counts: countAll(1) }, /has taken writes since/],
    ['stopped pods that cannot count', { ...done, hosts: [], counts: [] }, /may have taken writes/],
    [
      'a later restore',
      { ...done, records: [record, later] },
      /restored again.*\nA later restore was to 2026-01-05T10:00:01.000Z\nhint: .*engram-restore-1767607200/,
    ],
    ['a later restore without its record', { ...done, claims: claimsOf(2) }, /restored again/],
    [
      'the old claims after an interrupted revert',
      { ...done, claims: [...claimsOf(1, ['db-a']), ...claimsOf(0, ['db-b'])] },
      /taken back in part\nhint: finish that with --revert/,
    ],
    ['no claims after an interrupted revert', { ...done, claims: [] }, /taken back in part/],
  ])('is refused for %s', (_, state, expected) => {
    expect(refusalOf(() => plan(state))).toMatch(expected);
  });

  test('is not finished for the marks of another moment', () => {
    expect(refusalOf(() => plan({ ...done, counts: countAll(1) }, otherInterrupted))).toContain(
      'already',
    );
  });

  test('of the pinned cluster works on empty pods, and says if it replaces another cluster', () => {
    const pinned = podRestoreRules({ ...request, clusterId: 'c2' });
    expect(pinned.plan(observe({ hosts: makeNodes(empty) }), unmarked).notes).toHaveLength(1);
    expect(pinned.plan(observe(), unmarked).notes[0]).toBe(
      'The pods have the data of cluster c1, and get that of cluster c2',
    );
    expect(plan({ hosts: makeNodes(empty, {}, {}) }).notes).toHaveLength(1);
  });

  test('has its result only if all pods run in its epoch', () => {
    const before = observe({ counts: countAll(1) });
    expect(rules.verify(measure(done.hosts), before, plan())).toMatchObject({
      result: { text: `The cluster is restored to ${moment}`, json: { nodes } },
    });
    expect(rules.verify(measure(makeNodes()), before, plan()).answer).toBe('no');
    const continued = { ...done, counts: countAll(1) };
    expect(
      rules.verify(measure(done.hosts), observe(continued), plan(continued, interrupted)),
    ).toMatchObject({ result: { text: expect.stringContaining('are kept') } });
  });

  test('says the state after a stop at any point', () => {
    expect([...plan().tasks, undefined].map((task) => rules.advise(observe(), task).state)).toEqual(
      [
        'still run',
        'still run',
        'changed no data',
        'Start none',
        'have the restored data',
        'not confirmed',
      ].map((part) => expect.stringContaining(part)),
    );
  });
});

describe('a revert', () => {
  const rules = podRevertRules(request);
  const plan = (more: Partial<PodState> = {}, past = unmarked) => rules.plan(observe(more), past);

  test('binds the old volumes, starts the old pods, and only then forgets the restore', () => {
    expect(
      plan({ ...done, records: [{ ...record, oldPods: ['db-a'] }], counts: countAll(3) }),
    ).toMatchObject({
      title: `take back the restore to ${moment}`,
      tasks: [{ kind: 'swap' }, { kind: 'start', count: 1 }, { kind: 'forget' }],
      notes: [expect.any(String), '  3 writes to shop, from A to B'],
    });
    expect(plan({ records: [begun] }).notes).toEqual(['No pod has run on the restored data']);
  });

  test.each<[string, Partial<PodState>, RegExp]>([
    ['a future time', { nowMs: 0 }, /in the future/],
    [
      'another time',
      { records: [{ ...record, momentMs: 0 }, later] },
      /have no restore to.*\nhint: .*--to 2026-01-05T10:00:01.000Z/,
    ],
    [
      'another time, without a record',
      { hosts: makeNodes({}, restoredBy(makeRestore({ momentMs: 0 })), {}) },
      /--to 1970/,
    ],
    ['a deleted record', { ...done, records: [] }, /ConfigMap.* is gone/],
    ['a later restore', { records: [record, later] }, /hint: take back the last restore first/],
    ['a deleted volume', { ...done, goneVolumes: ['pv-7'] }, /pv-7 no longer exist/],
  ])('is refused for %s', (_, state, expected) => {
    expect(refusalOf(() => plan(state))).toMatch(expected);
  });

  test('has nothing to do if the restore has changed nothing', () => {
    expect(plan({ records: [later] }, interrupted).tasks).toEqual([]);
    expect(rules.verify(measure(makeNodes()), observe(), plan({}, interrupted))).toMatchObject({
      result: { json: { reverted: true } },
    });
    expect(rules.verify(measure(makeNodes()), observe(), plan())).toMatchObject({
      result: { json: { reverted: false } },
    });
  });

  test('has its result only if no pod has the restored data', () => {
    const verify = (hosts = makeNodes()) => rules.verify(measure(hosts), observe(done), plan(done));
    expect(verify()).toMatchObject({
      result: { text: 'The cluster has its data from before the restore', json: { nodes } },
    });
    expect(verify(makeNodes({}, restoredBy(), {}))).toEqual({
      answer: 'no',
      seen: ['db-b still has the restored data'],
    });
  });

  test('says the state after a stop at any point', () => {
    expect(
      [...plan(done).tasks, undefined].map((task) => rules.advise(observe(), task).state),
    ).toEqual(
      ['Start none', 'their earlier data', 'their earlier data', 'not confirmed'].map((part) =>
        expect.stringContaining(part),
      ),
    );
  });
});
