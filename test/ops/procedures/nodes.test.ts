// Adding, removing, replacing and rebuilding a node.
import { describe, expect, test } from 'vitest';
import { additionRules } from '../../../ops/procedures/nodes/addition.ts';
import { needsFreshStart, rebuildRules } from '../../../ops/procedures/nodes/rebuild.ts';
import { removalRules } from '../../../ops/procedures/nodes/removal.ts';
import { isAddition, replacementRules } from '../../../ops/procedures/nodes/replacement.ts';
import { begun, clusterOf, fresh, kindsOf, refusalOf } from './states.ts';

const dead = { state: 'dead' };
const three = clusterOf();
const four = (changes = {}, more = {}) =>
  clusterOf({ a: {}, b: {}, c: {}, d: {}, ...changes }, more);
const arrivalOf = (cluster, newcomer = {}, more = {}) => ({
  cluster,
  problems: [],
  newcomer: { isRunning: false, unfitness: [], replaces: null, unseeded: ['a'], ...newcomer },
  nextPod: null,
  ...more,
});
const host = { mayRun: true, clusterId: 'ours', nodeId: 'd' };
const departureOf = (cluster, more = {}) => ({
  cluster,
  problems: [],
  decommission: 'none',
  othersLeaving: [],
  host,
  seededBy: ['a'],
  listedIn: null,
  pods: null,
  ...more,
});
const gone = { host: { ...host, mayRun: false }, seededBy: [] };

describe('an addition', () => {
  const rules = additionRules({ node: 'd' });
  const pod = { unseeded: [] };

  test.for([
    [arrivalOf(three), 'start-new,await-member,rebalance,add-seed,install-recorder'],
    [
      arrivalOf(three, { isRunning: true }, { problems: ['d is new'] }),
      'await-member,rebalance,add-seed,install-recorder',
    ],
    [
      arrivalOf(four(), { unseeded: [], unfitness: ['it has data'] }),
      'await-member,rebalance,install-recorder',
    ],
    [arrivalOf(three, pod, { nextPod: 'd' }), 'start-new,await-member,rebalance'],
    [arrivalOf(four(), pod, { nextPod: 'e' }), 'await-member,rebalance'],
  ] as const)('does what is left: %#', ([state, kinds]) => {
    expect(kindsOf(rules.plan(state, fresh)).join()).toBe(kinds);
  });

  test.for([
    ['it is `dead`', arrivalOf(four({ d: dead }))],
    ['it is `left`', arrivalOf(four({ d: { state: 'left' } }))],
    [
      'cannot be added now | b lags | full',
      arrivalOf(three, { unfitness: ['full'] }, { problems: ['b lags'] }),
    ],
    ['another secret', arrivalOf(three, { isRunning: true, unfitness: ['another secret'] })],
    ['expected the next pod, `e`', arrivalOf(three, pod, { nextPod: 'e' })],
  ] as const)('is refused: %s', ([reason, state]) => {
    expect(refusalOf(() => rules.plan(state, fresh))).toContain(reason);
  });

  test.for([
    ['not refused', clusterOf({ a: {}, b: {}, c: dead })],
    ['c is alive', three],
    ['c is not a member', clusterOf({ a: {}, b: {} })],
    ['no majority | b is dead', clusterOf({ a: {}, b: dead, c: dead }, { hasMajority: false })],
  ] as const)(
    'for a lost node needs that one to be down, and no other: %s',
    ([reason, cluster]) => {
      const plan = () =>
        additionRules({ node: 'd', replaces: 'c' }).plan(arrivalOf(cluster), fresh);
      expect(refusalOf(plan)).toContain(reason);
    },
  );

  test('marks all nodes, and is measured', () => {
    const share = { copies: 3, primaries: 1 };
    const before = arrivalOf(three);
    expect(rules.work(before)).toMatchObject({ why: 'add d', nodes: ['d', 'a', 'b', 'c'] });
    expect(rules.verify({ cluster: four(), unseeded: [], share }, before).result).toEqual({
      text: 'd added: 3 copies, primary of 1. a will use it as a seed after their next start',
      json: { node: 'd', joined: true, share, seedsChanged: ['a'] },
    });
    const again = rules.verify({ cluster: four(), unseeded: [], share }, arrivalOf(four(), pod));
    expect(again.result.text).toMatch(/^d was already a member: .* It is in every seed list$/);
    const short = clusterOf(undefined, { shortSpaces: ['mail'] });
    expect(rules.verify({ cluster: short, unseeded: ['b'], share }, before).seen).toEqual([
      'd is not a member',
      'the seed list of b lacks d',
      'a copy is missing of mail',
    ]);
  });
});

describe('a removal', () => {
  const rulesOf = (isDead = false, node = 'd') => removalRules({ node, isDead });
  const removed = clusterOf(undefined, { removed: ['d'] });
  const podsOf = (replicas: number, exists: boolean) => ({
    host: null,
    seededBy: [],
    pods: { set: 'e', replicas, exists },
  });
  const pods = clusterOf({ 'e-0': {}, 'e-1': {}, 'e-2': {}, 'e-3': {} });

  test.for([
    [false, departureOf(four()), 'decommission,disable,unlist'],
    [
      false,
      departureOf(four({ d: dead }), { decommission: 'open' }),
      'decommission,disable,unlist',
    ],
    [
      true,
      departureOf(four({ d: dead }), { host: { ...host, clusterId: null, nodeId: null } }),
      'disable,forget,unlist',
    ],
    [true, departureOf(four({ d: dead }), { host: null }), 'forget,unlist'],
    [
      true,
      departureOf(four({ d: dead }), { host: { ...host, clusterId: 'theirs' } }),
      'forget,unlist',
    ],
    [true, departureOf(four({ d: dead }), { host: { ...host, nodeId: 'a' } }), 'forget,unlist'],
    [false, departureOf(removed, { seededBy: [] }), 'disable'],
    [false, departureOf(three, { ...gone, decommission: 'ended', listedIn: 'settings' }), 'unlist'],
    [false, departureOf(three, { host: { ...host, clusterId: null } }), 'unlist'],
    [false, departureOf(removed, { ...gone, listedIn: 'shell' }), ''],
  ] as const)(
    'does what is left, and leaves a foreign host alone: %#',
    ([isDead, state, kinds]) => {
      expect(kindsOf(rulesOf(isDead).plan(state, fresh)).join()).toBe(kinds);
    },
  );

  test.for([
    ['d is not a node', false, departureOf(three, { seededBy: [] })],
    ['d is down, so it cannot hand over', false, departureOf(four({ d: dead }))],
    ['d is alive', true, departureOf(four())],
    ['c is missing too', true, departureOf(four({ c: dead, d: dead }))],
    [
      'no majority of the nodes answers',
      true,
      departureOf(four({ d: dead }, { hasMajority: false })),
    ],
    ['3 copies, and 2 nodes would be left', false, departureOf(four({ c: dead }))],
    ['2 nodes would be left', false, departureOf(four(), { othersLeaving: ['b'] })],
    ['not healthy | b lags', false, departureOf(four(), { problems: ['b lags'] })],
  ] as const)('is refused: %s', ([reason, isDead, state]) => {
    expect(refusalOf(() => rulesOf(isDead).plan(state, fresh))).toContain(reason);
  });

  test('of a pod takes only the last one', () => {
    const plan = (node, cluster, more) =>
      rulesOf(false, node).plan(departureOf(cluster, more), begun);
    expect(plan('e-3', pods, podsOf(4, true))).toMatchObject({
      tasks: [{ kind: 'decommission' }, { replicas: 3 }],
      notes: [],
    });
    expect(kindsOf(plan('e-3', three, podsOf(3, true)))).toEqual(['scale-down']);
    expect(kindsOf(plan('e-3', three, podsOf(4, false)))).toEqual(['scale-down']);
    expect(kindsOf(plan('e-3', three, podsOf(3, false)))).toEqual([]);
    expect(refusalOf(() => plan('e-2', pods, podsOf(4, true)))).toContain('which is e-3');
  });

  test('repeats in the end what the operator has to do', () => {
    const after = departureOf(removed, { host: null, seededBy: [], listedIn: 'shell' });
    const warnings = [
      expect.stringMatching(/^The host d does not answer.* stays off$/),
      expect.stringContaining('your shell'),
    ];
    expect(rulesOf().plan(after, fresh).notes).toEqual([
      expect.stringMatching(/^Nothing to do/),
      ...warnings,
    ]);
    expect(rulesOf().verify(after).result.text.split('\n')).toEqual([...warnings, 'd is removed']);
  });

  test('is measured', () => {
    const after = departureOf(four({ c: dead }), { listedIn: 'settings', pods: { exists: true } });
    expect(rulesOf().verify(after).seen).toEqual([
      'd is still a member',
      'the service on d is still enabled',
      'the pod d still exists',
      'CLUSTER_NODES still names d',
      'the seed list of a still names d',
      'c is dead',
    ]);
  });

  test('says how to cancel only while the copies move', () => {
    expect(rulesOf().advise({}, { kind: 'decommission' }).ways).toContain(
      'decommission d --cancel',
    );
    expect(rulesOf().advise({}, undefined).ways).not.toContain('--cancel');
  });
});

describe('a replacement', () => {
  const rules = replacementRules('d', 'n');
  const stateOf = (cluster, newcomer = {}, more = {}) => ({
    ...arrivalOf(cluster, newcomer),
    ...departureOf(cluster, more),
  });
  const joined = { replaces: 'd', unseeded: [] };
  const after = clusterOf({ a: {}, b: {}, n: {} });

  test('adds the new node without a rebalance, and only then forgets the old one', () => {
    const plan = rules.plan(stateOf(four({ d: dead }), {}, { host: null }), fresh);
    expect(kindsOf(plan).join()).toBe(
      'start-new,await-member,add-seed,install-recorder,forget,unlist',
    );
    expect(plan.tasks.map(isAddition)).toEqual([true, true, true, true, false, false]);
    expect(plan.notes).toEqual([expect.stringContaining('The host d does not answer')]);
  });

  test('continues with its own successor', () => {
    expect(kindsOf(rules.plan(stateOf(four({ d: dead, n: {} }), joined), fresh))).toContain(
      'forget',
    );
    expect(kindsOf(rules.plan(stateOf(after, joined), fresh))).toEqual(['disable', 'unlist']);
    expect(rules.plan(stateOf(after, joined, gone), fresh).notes).toEqual([
      expect.stringMatching(/^Nothing to do/),
    ]);
  });

  test.for([
    ['d is not a node', stateOf(after, {}, { seededBy: [] })],
    ['n is a member already', stateOf(four({ d: dead, n: {} }))],
    ['n is a member already', stateOf({ ...after, removed: ['d'] }, { replaces: 'c' })],
    ['d has been removed already', stateOf(three)],
    ['d is alive', stateOf(four({ n: {} }), joined)],
  ] as const)('is refused: %s', ([reason, state]) => {
    expect(refusalOf(() => rules.plan(state, fresh))).toContain(reason);
  });

  test('is measured', () => {
    const verify = (cluster) => rules.verify({ ...departureOf(cluster, gone), unseeded: [] });
    expect(verify(after).result.text).toBe('n has replaced d, and every space has all its copies');
    expect(verify(four()).seen).toEqual(['n is not a member', 'd is still a member']);
  });
});

describe('a rebuild', () => {
  const rulesOf = (acceptsOtherCluster = false) => rebuildRules({ node: 'd', acceptsOtherCluster });
  const data = {
    path: '/data',
    clusterId: 'ours',
    foreignFile: '',
    isMountPoint: false,
    spareKiB: 16_384,
    isSaved: false,
  };
  const [whole, damaged, unknown] = [
    { kind: 'data' },
    { kind: 'damaged', reason: 'a gap' },
    { kind: 'unknown', reason: 'no sudo' },
  ];
  const down = four({ d: dead });
  const short = four({}, { shortSpaces: ['mail'] });

  function stateOf(cluster, disk = whole, own = {}, orphans = []) {
    const found = { configuredId: 'd', isRunning: false, staleKeys: [], data, ...own };
    return {
      cluster,
      disk,
      orphans,
      now: 5,
      host: needsFreshStart({ cluster, disk }, 'd') ? found : null,
    };
  }
  const withData = (changes) => stateOf(down, whole, { data: { ...data, ...changes } });

  test.for([
    [stateOf(down), 'move-aside,start-empty,await-copies'],
    [withData({ clusterId: null }), 'move-aside,start-empty,await-copies'],
    [stateOf(down, whole, { data: null }), 'start-empty,await-copies'],
    [stateOf(four(), damaged), 'move-aside,start-empty,await-copies'],
    [stateOf(four(), { kind: 'empty' }, { data: null }), 'start-empty,await-copies'],
    [stateOf(short), 'await-copies'],
    [stateOf(four()), ''],
  ] as const)('starts anew a node that is down or could not start again: %#', ([state, kinds]) => {
    expect(kindsOf(rulesOf().plan(state, fresh)).join()).toBe(kinds);
  });

  test.for([
    ['d is not a node', stateOf(three)],
    ['b and c are missing too', stateOf(four({ b: dead, c: dead }))],
    ['its disk could not be checked | no sudo', stateOf(four(), unknown)],
    ['mail lacks a copy already', stateOf(short, damaged)],
    ['mail has no primary', stateOf(down, whole, {}, ['mail'])],
    ['is that of a', stateOf(down, whole, { configuredId: 'a' })],
    ['old API keys | key 1', stateOf(down, whole, { staleKeys: ['key 1'] })],
    ['the data of cluster theirs', withData({ clusterId: 'theirs' })],
    ['x belongs to bob', withData({ foreignFile: 'x belongs to bob' })],
    ['it is a mount point', withData({ isMountPoint: true })],
    ['grow the volume', withData({ spareKiB: 16_383 })],
  ] as const)('is refused: %s', ([reason, state]) => {
    expect(refusalOf(() => rulesOf().plan(state, fresh))).toContain(reason);
  });

  test('takes a running node out of another cluster only if it is saved, or with the word that it need not be', () => {
    const running = (changes) =>
      stateOf(down, whole, { isRunning: true, data: { ...data, clusterId: 'theirs', ...changes } });
    const told = rebuildRules({ node: 'd', acceptsOtherCluster: true, acceptsUnsaved: true });
    expect(refusalOf(() => rulesOf(true).plan(running({}), fresh))).toContain('is not saved');
    expect(told.plan(running({}), fresh).tasks).toHaveLength(3);
    expect(rulesOf(true).plan(running({ isSaved: true }), fresh).tasks).toHaveLength(3);
    expect(rulesOf().plan(running({ clusterId: 'ours' }), fresh).tasks).toHaveLength(3);
  });

  test("keeps another cluster's data with the operator's word, while nobody works on any node", () => {
    const state = withData({ clusterId: 'theirs' });
    expect(rulesOf(true).plan(state, fresh).tasks[0]).toMatchObject({
      path: '/data',
      kept: '/data.refused-5',
    });
    expect(rulesOf().work(state)).toMatchObject({ nodes: ['d'], others: ['a', 'b', 'c', 'd'] });
  });

  test.for([
    ['yes', four(), whole, []],
    ['no', short, whole, []],
    ['no', four(), damaged, []],
    ['no', four(), { kind: 'empty' }, []],
    ['not measured', four(), unknown, [{ kind: 'await-copies' }]],
    ['yes', four(), unknown, [{ kind: 'start-empty' }, { kind: 'await-copies' }]],
  ] as const)('is measured on the disk too: %s', ([answer, cluster, disk, tasks]) => {
    expect(rulesOf().verify({ cluster, disk }, {}, { tasks }).answer).toBe(answer);
  });

  test.for([
    [[], 'd has all its copies', 'intact'],
    [[{ kind: 'await-copies' }], 'd has all its copies again', 'rebuilt'],
  ] as const)('claims no more than its tasks %j have done', ([tasks, text, state]) => {
    const { result } = rulesOf().verify({ cluster: four(), disk: whole }, {}, { tasks });
    expect(result).toEqual({ text, json: { node: 'd', state } });
  });
});
