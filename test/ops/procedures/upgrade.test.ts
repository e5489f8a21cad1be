import { describe, expect, test } from 'vitest';
import { finalizeRules } from '../../../ops/procedures/upgrade/finalize.ts';
import { rollbackRules } from '../../../ops/procedures/upgrade/rollback.ts';
import { upgradeRules } from '../../../ops/procedures/upgrade/upgrade.ts';
import { begun, clusterOf, fresh, kindsOf, member, refusalOf } from './states.ts';

const hostOf = (release: string, changes = {}) => ({
  service: 'active',
  release,
  switchedAt: 1,
  ...changes,
});
const upgraded = { version: '0.2.0', host: hostOf('0.2.0', { switchedAt: 2 }) };
const allUpgraded = { a: upgraded, b: upgraded, c: upgraded };
const crashed = { state: 'dead', host: hostOf('0.1.0', { service: 'failed' }) };
const stopped = { state: 'left', host: hostOf('0.1.0', { service: 'inactive' }) };

function stateOf(changes = {}, more = {}) {
  const own = { a: {}, b: {}, c: {}, ...changes };
  const usual = { hasOwnDrain: false, isCoordinator: false, primaries: 0, host: hostOf('0.1.0') };
  const nodes = Object.entries(own).map(([id, one]) => member(id, { ...usual, ...one }));
  return {
    cluster: clusterOf(own),
    version: '0.1.0',
    nodes,
    hasPods: false,
    defects: [],
    damage: [],
    turns: [],
    ...more,
  };
}

const rulesOf = (request = {}) => upgradeRules({ to: '0.2.0', finalize: false, ...request });
const defects = [{ node: 'c', output: Array(600).fill('FAILED') }];
const damage = [{ node: 'c', reason: 'a gap' }];

describe('an upgrade', () => {
  test('goes by the fewest primaries, with the coordinator last, after a snapshot', () => {
    const state = stateOf({ a: { isCoordinator: true }, b: { primaries: 2 }, d: {} });
    const plan = rulesOf().plan(state, fresh);
    expect(kindsOf(plan)).toEqual([
      'snapshot',
      'switch c',
      'switch d',
      'switch b',
      'switch a',
      'await-copies',
    ]);
    expect(plan.tasks[1]).toMatchObject({ release: '0.2.0', awaitsCopies: true });
    expect(plan.notes).toEqual([
      'Every node can go back until you finalize',
      expect.stringContaining('no way back'),
    ]);
    expect(rulesOf().work(state)).toMatchObject({
      why: 'upgrade to 0.2.0',
      kind: 'upgrade',
      nodes: ['a', 'b', 'c', 'd'],
    });
  });

  test('lists finalizing and the export, and then promises no rollback', () => {
    const { tasks, notes } = rulesOf({ finalize: true, destination: 's3://b' }).plan(
      stateOf(allUpgraded),
      fresh,
    );
    expect(tasks.map(({ what }) => what)).toEqual([
      'Take a snapshot, and export it to s3://b',
      'Wait until every space has all its copies',
      'Finalize the upgrade to 0.2.0. This cannot be undone',
    ]);
    expect(notes).toEqual([expect.stringMatching(/only way back .* s3:\/\/b$/)]);
  });

  test.for([
    ['one node', { only: 'b' }, {}, 'snapshot,switch b'],
    ['the rest', { to: 'newest' }, { b: upgraded }, 'switch a,switch c'],
    [
      'a node that is left drained',
      {},
      { c: { ...upgraded, isDrained: true } },
      'undrain c,switch a,switch b',
    ],
    [
      'a drain of its own',
      {},
      { c: { isDrained: true, hasOwnDrain: true } },
      'snapshot,switch c,switch a,switch b',
    ],
    [
      'a switched link',
      {},
      { a: upgraded, b: upgraded, c: { ...upgraded, host: hostOf('0.1.0') } },
      'switch c',
    ],
    [
      'a crash after the switch',
      {},
      {
        ...allUpgraded,
        c: { state: 'dead', isDrained: true, host: hostOf('0.2.0', { service: 'failed' }) },
      },
      'start c,undrain c',
    ],
    ['a crash', {}, { a: upgraded, b: upgraded, c: crashed }, 'start c,switch c'],
    [
      'a stop for the upgrade',
      {},
      { a: upgraded, b: upgraded, c: { ...stopped, isDrained: true } },
      'start c,switch c',
    ],
    ['a slow start', {}, { ...allUpgraded, c: { ...upgraded, state: 'left' } }, 'await c'],
    [
      'a first link',
      {},
      { a: { host: hostOf('0.2.0') }, b: crashed },
      'start b,snapshot,switch a,switch b,switch c',
    ],
  ] as const)('continues with %s', ([, request, nodes, kinds]) => {
    expect(kindsOf(rulesOf(request).plan(stateOf(nodes), fresh)).join()).toBe(
      `${kinds},await-copies`,
    );
  });

  test('checks the image of pods first, and needs no login', () => {
    const pods = stateOf(
      { a: { ...upgraded, host: null }, b: { host: null }, c: { ...upgraded, host: null } },
      { hasPods: true },
    );
    const { tasks } = rulesOf().plan(pods, fresh);
    expect(tasks.slice(0, 2)).toMatchObject([{ kind: 'check-image', nodes: ['b'] }, { node: 'b' }]);
  });

  test.for([
    ['no upgrade is under way', { to: 'newest' }, stateOf()],
    [
      'a rollback has begun: a was',
      { to: 'newest' },
      stateOf({ a: { host: hostOf('0.1.0', { switchedAt: 3 }) }, b: upgraded }),
    ],
    ['INCOMPATIBLE', { to: '0.3.0' }, stateOf(allUpgraded)],
    [
      "older than the cluster's version",
      { to: '0.1.0' },
      stateOf(allUpgraded, { version: '0.2.0' }),
    ],
    ['a node runs 0.2.0, which is newer', { to: '0.1.0' }, stateOf({ a: upgraded })],
    ['z is not a node', { only: 'z' }, stateOf()],
    ['c is down', {}, stateOf({ c: crashed })],
    ['c is down', { to: '0.1.0' }, stateOf({ c: crashed })],
    ['c is drained, perhaps', {}, stateOf({ c: { isDrained: true } })],
    ['c is drained, perhaps', { only: 'b' }, stateOf({ a: upgraded, c: { isDrained: true } })],
    [
      'b and c are drained',
      {},
      stateOf({ a: upgraded, b: { isDrained: true }, c: { isDrained: true } }),
    ],
    ['c was stopped cleanly', {}, stateOf({ a: upgraded, c: stopped })],
    ['`ssh c` fails | if its host has another name', {}, stateOf({ c: { host: null } })],
    [
      '`ssh c` fails | start its host',
      {},
      stateOf({ a: upgraded, c: { state: 'dead', host: null } }),
    ],
    [
      `damaged on c, or does not run there${' | FAILED'.repeat(5)} | unpack`,
      {},
      stateOf({}, { defects }),
    ],
    ['c could not start again from its disk | a gap', {}, stateOf({}, { damage })],
    [
      'c would not start with 0.2.0 | c: no keys | correct that first',
      {},
      stateOf({}, { startErrors: [{ node: 'c', output: ['no keys'] }] }),
    ],
  ] as const)('is refused: %s', ([reason, request, state]) => {
    expect(refusalOf(() => rulesOf(request).plan(state, fresh))).toContain(reason);
  });

  test('needs the release and the disk only where it restarts, and trusts a drain under its own marks', () => {
    const state = stateOf({ a: { isDrained: true } }, { defects, damage });
    expect(kindsOf(rulesOf({ only: 'a' }).plan(state, begun))).toContain('switch a');
  });

  test.for([
    [{}, stateOf(), stateOf(allUpgraded), /^3 nodes upgraded to 0.2.0. Not finalized: /],
    [
      { only: 'a' },
      stateOf(),
      stateOf({ a: upgraded }),
      /^0.2.0 runs on 1 of 3 nodes, and not on b and c. Not finalized/,
    ],
    [{}, stateOf(allUpgraded), stateOf(allUpgraded), /^All nodes run 0.2.0 already. Not finalized/],
    [
      { finalize: true },
      stateOf(allUpgraded, { version: '0.2.0' }),
      stateOf(allUpgraded, { version: '0.2.0' }),
      /already. Finalized: /,
    ],
  ] as const)('with %o reports what it has measured', ([request, before, after, text]) => {
    const rules = rulesOf(request);
    const plan = rules.plan(before, fresh);
    expect(plan.tasks.length === 0).toBe(before.nodes[0].version === '0.2.0');
    expect(rules.verify(after, before, plan)).toMatchObject({
      result: {
        text: expect.stringMatching(text),
        json: { target: '0.2.0', finalized: after.version === '0.2.0' },
      },
    });
  });

  test('promises no rollback where the old release is not intact', () => {
    const before = stateOf({}, { withoutOldRelease: ['c'] });
    const plan = rulesOf().plan(before, fresh);
    expect(plan.notes[0]).toMatch(/^c cannot go back until 0.1.0 is intact/);
    expect(rulesOf().verify(stateOf(allUpgraded), before, plan).result.text).toContain(
      'Not finalized: c cannot go back',
    );
  });

  test('names all that is not as it should be', () => {
    const after = stateOf({
      a: { ...upgraded, isDrained: true },
      b: { version: '0.2.0' },
      c: { ...upgraded, state: 'dead', version: null },
    });
    expect(rulesOf({ finalize: true }).verify(after, stateOf(), { tasks: [] }).seen).toEqual([
      'c is dead',
      'a is still drained',
      'b would start with 0.1.0',
      'c runs an unknown release',
      "the cluster's version is still 0.1.0",
    ]);
  });

  test('offers the way back only until it may have been finalized', () => {
    const rules = rulesOf({ finalize: true });
    const { tasks } = rules.plan(stateOf(), fresh);
    expect(rules.advise(stateOf(), tasks[1])).toEqual({
      state: expect.stringContaining('a may be drained'),
      ways: expect.stringContaining('upgrade rollback --to 0.1.0'),
    });
    for (const task of [tasks.at(-1), undefined])
      expect(rules.advise(stateOf(), task).ways).not.toContain('back');
    expect(rulesOf().advise(stateOf({}, { hasPods: true }), undefined).ways).toContain(
      'roll-back-before-finalize',
    );
  });
});

describe('a rollback', () => {
  test.for([
    [
      { a: upgraded, b: { ...upgraded, isDrained: true }, c: { ...upgraded, state: 'dead' } },
      fresh,
      'switch c,switch b,switch a',
    ],
    [{ a: { version: '0.2.0' }, b: { host: hostOf('0.2.0') } }, fresh, 'switch a,switch b'],
    [{ a: upgraded, c: { isDrained: true, hasOwnDrain: true } }, fresh, 'undrain c,switch a'],
    [{ a: upgraded, c: crashed }, begun, 'switch c,switch a'],
  ] as const)('begins with the nodes that are out of service: %#', ([nodes, past, kinds]) => {
    const plan = rollbackRules(undefined).plan(stateOf(nodes), past);
    expect(kindsOf(plan).join()).toBe(`${kinds},await-copies`);
    expect(plan.tasks.at(-2)).toMatchObject({ release: '0.1.0', awaitsCopies: false });
  });

  test.for([
    ['cannot go back to 0.1.0', '0.1.0', stateOf(allUpgraded, { version: '0.2.0' })],
    ['0.2.0, which is final', undefined, stateOf(allUpgraded, { version: '0.2.0' })],
    ['c is drained, perhaps', undefined, stateOf({ a: upgraded, c: { isDrained: true } })],
    [
      'c has the old release, and is down',
      undefined,
      stateOf({ a: upgraded, c: { ...crashed, version: null } }),
    ],
    ['`ssh c` fails', undefined, stateOf({ c: { host: null } })],
    ['release 0.1.0 is missing', undefined, stateOf(allUpgraded, { defects })],
    ['could not start again', undefined, stateOf(allUpgraded, { damage })],
  ] as const)('is refused: %s', ([reason, to, state]) => {
    expect(refusalOf(() => rollbackRules(to).plan(state, fresh))).toContain(reason);
  });

  test('that is over has nothing to do, and is measured', () => {
    expect(rollbackRules(undefined).plan(stateOf(), begun).tasks).toEqual([]);
    const rules = rollbackRules('0.1.0');
    expect(rules.plan(stateOf(), fresh).notes).toEqual([expect.stringMatching(/^Nothing to do/)]);
    const before = stateOf({ a: upgraded }, { defects, damage });
    const plan = rules.plan(before, fresh);
    expect(rules.verify(stateOf(), before, plan).result).toEqual({
      text: 'All nodes run 0.1.0',
      json: { target: '0.1.0', replaced: ['a'] },
    });
    expect(rules.verify(before, before, plan).seen).toContain('a runs 0.2.0');
  });
});

describe('finalizing', () => {
  const rules = finalizeRules(undefined);

  test("runs under the operator's own upgrade, and not under a rollback", () => {
    const { replaces } = rules.work(stateOf(allUpgraded));
    expect(replaces).toEqual(['upgrade']);
  });

  test.for([
    ['`b` runs `0.1.0`, expected `0.2.0`. | `c` is dead', { a: upgraded, c: crashed }],
    ['c would start with 0.1.0', { ...allUpgraded, c: { version: '0.2.0' } }],
  ] as const)('is refused: %s', ([reason, nodes]) => {
    expect(refusalOf(() => rules.plan(stateOf(nodes), fresh))).toContain(reason);
  });

  test('says what it could not check, and whether there is a way back', () => {
    const state = stateOf({ ...allUpgraded, c: { ...upgraded, host: null } });
    const plan = rules.plan(state, fresh);
    expect(kindsOf(plan)).toEqual(['finalize']);
    expect(plan.notes).toEqual([
      expect.stringContaining('login to c'),
      expect.stringContaining('no way back'),
    ]);
    const exporting = finalizeRules('s3://b').plan({ ...state, hasPods: true }, fresh);
    expect([kindsOf(exporting), exporting.notes.length]).toEqual([['snapshot', 'finalize'], 1]);
  });

  test('is measured, and is done only once', () => {
    const [before, after] = [stateOf(allUpgraded), stateOf(allUpgraded, { version: '0.2.0' })];
    expect(rules.verify(before, before).answer).toBe('no');
    expect(rules.verify(after, before).result.json).toEqual({
      status: 'finalized',
      version: '0.2.0',
    });
    expect(rules.plan(after, fresh).tasks).toEqual([]);
  });
});
