// Restarting all nodes, replacing the secret, and deploying.
import { describe, expect, test } from 'vitest';
import { deploymentRules } from '../../../ops/procedures/deployment.ts';
import { restartAllRules } from '../../../ops/procedures/nodes/restart-all.ts';
import { rotationRules } from '../../../ops/procedures/secret/rotation.ts';
import { clusterOf, fresh, kindsOf, refusalOf } from './states.ts';

const damage = [{ node: 'b', reason: 'a gap' }];
const two = (changes = {}, more = {}) => clusterOf({ a: {}, b: {}, ...changes }, more);

describe('a round of restarts', () => {
  const [restarts, reboots] = [restartAllRules(), restartAllRules({ since: 100, words: 'noon' })];
  const stateOf = (more = {}) => ({
    cluster: two(),
    hosts: [],
    problems: [],
    ownDrains: [],
    damage: [],
    turns: [],
    ...more,
  });
  const hostsOf = (b = {}, a = {}) =>
    Object.entries({ a, b }).map(([node, own]) => ({
      node,
      now: 100,
      bootedAt: 99,
      isEnabled: true,
      units: ['ssh.service'],
      ...own,
    }));
  const drained = { cluster: two({ b: { isDrained: true } }) };

  test.for([
    [restarts, stateOf(), 'restart a,restart b'],
    [restarts, stateOf({ ...drained, ownDrains: ['b'] }), 'restart b,restart a'],
    [
      reboots,
      stateOf({ hosts: hostsOf({ bootedAt: 100 }), damage }),
      'reboot a,check-services a,check-services b',
    ],
    [
      reboots,
      stateOf({ ...drained, ownDrains: ['b'], hosts: hostsOf({ bootedAt: 100 }) }),
      'restart b,check-services b,reboot a,check-services a',
    ],
  ] as const)(
    'begins with its own drain, and reboots no host twice: %#',
    ([rules, state, kinds]) => {
      expect(kindsOf(rules.plan(state, fresh)).join()).toBe(kinds);
    },
  );

  test('names the other services of a host', () => {
    const hosts = hostsOf({
      units: ['systemd-journald.service', 'nginx.service', 'user@0.service'],
    });
    const { tasks } = reboots.plan(stateOf({ hosts }), fresh);
    expect([tasks[0].what, tasks[2].what]).toEqual([
      'Reboot a',
      'Reboot b, which also runs nginx.service',
    ]);
  });

  test.for([
    ['not healthy | b lags', restarts, { problems: ['b lags'] }],
    ['b is drained', restarts, drained],
    ['node rebuild b', restarts, { damage }],
    ['in the future for b', reboots, { hosts: hostsOf({ now: 99 }) }],
    ['would not start at boot on b', reboots, { hosts: hostsOf({ isEnabled: false }) }],
  ] as const)('is refused: %s', ([reason, rules, more]) => {
    expect(refusalOf(() => rules.plan(stateOf(more), fresh))).toContain(reason);
  });

  test('is measured by the starts of the nodes, or by the boots of the hosts', () => {
    const second = { startedAt: 'second' };
    const verify = (rules, after) => rules.verify(stateOf(after), stateOf());
    expect(verify(restarts, { cluster: two({ a: second, b: second }) }).result).toEqual({
      text: 'All nodes have restarted',
      json: { nodes: ['a', 'b'], reboot: false },
    });
    expect(
      verify(restarts, { cluster: two({ a: { ...second, isDrained: true, state: 'dead' } }) }).seen,
    ).toEqual(['a is dead', 'b has not started anew', 'a is drained']);
    const booted = { bootedAt: 100 };
    expect(verify(reboots, { hosts: hostsOf(booted) }).seen).toEqual(['a has not started anew']);
    expect(verify(reboots, { hosts: hostsOf(booted, booted) }).result.text).toBe(
      'All hosts have rebooted',
    );
  });
});

describe('a new secret', () => {
  const rules = rotationRules('/secret');
  const nodeOf = (node, changes = {}) => ({
    node,
    signs: 'new',
    accepts: 'none',
    isRunning: true,
    needsRestart: false,
    ...changes,
  });
  const stateOf = (more = {}) => ({
    nodes: [nodeOf('a', { signs: 'old' })],
    isBegun: false,
    problems: [],
    damage: [],
    turns: [],
    ...more,
  });

  test('is created before the rounds and adopted after them, under marks that stay', () => {
    expect(kindsOf(rules.plan(stateOf(), fresh)).join()).toBe(
      'create-secret,round a,round a,round a,adopt-secret',
    );
    expect(kindsOf(rules.plan(stateOf({ nodes: [nodeOf('a')], isBegun: true }), fresh))).toEqual([
      'adopt-secret',
    ]);
    expect(rules.work(stateOf())).toMatchObject({ nodes: ['a'], keepsMarks: true });
  });

  test.for([
    ['not healthy', { problems: ['b lags'] }],
    ['could not start again', { damage }],
    ['b is drained', { foreignDrain: 'b' }],
  ] as const)('is refused: %s', ([reason, more]) => {
    expect(refusalOf(() => rules.plan(stateOf(more), fresh))).toContain(reason);
  });

  test.for([
    ['yes', {}, {}],
    ['no', { signs: 'old' }, {}],
    ['no', { accepts: 'old' }, {}],
    ['no', { needsRestart: true }, {}],
    ['no', {}, { isSaved: false }],
    ['no', {}, { cluster: two({ b: { state: 'dead' } }) }],
  ] as const)('is measured: %s for %o and %o', ([answer, node, more]) => {
    const nodes = [nodeOf('a'), nodeOf('b', node)];
    expect(rules.verify({ cluster: two(), nodes, isSaved: true, ...more }).answer).toBe(answer);
  });
});

describe('a deployment', () => {
  const rules = deploymentRules(['a', 'b']);
  const usual = { version: '0.2.0', configuration: 'none', data: null, errors: [], secret: 'abc' };
  const stateOf = (b = {}, more = {}) => ({
    hosts: [
      { ...usual, node: 'a' },
      { ...usual, node: 'b', ...b },
    ],
    pinnedId: null,
    foundId: null,
    ...more,
  });

  test.for([
    stateOf(),
    stateOf({ configuration: 'ours' }, { foundId: 'ours' }),
    stateOf({}, { pinnedId: 'ours', foundId: 'ours' }),
  ])('can be repeated: %#', (state) => {
    expect(kindsOf(rules.plan(state, fresh)).join()).toBe(
      'configure,start-all,initialize,remember',
    );
  });

  test.for([
    ['another cluster, theirs', stateOf({}, { pinnedId: 'theirs' })],
    ['different releases | a: 0.2.0 | b: 0.1.0', stateOf({ version: '0.1.0' })],
    ['different cluster secrets | a: abc | b: 01234567 |', stateOf({ secret: '0123456789' })],
    ['b has a configuration already', stateOf({ configuration: 'other' })],
    ['b has data | of z', stateOf({ data: 'of z' })],
    ['b would not start with its configuration | no key', stateOf({ errors: ['no key'] })],
  ] as const)('is refused: %s', ([reason, state]) => {
    expect(refusalOf(() => rules.plan(state, fresh))).toContain(reason);
  });

  test('is measured', () => {
    expect(rules.verify({ cluster: two(), pinnedId: 'ours' }).result).toEqual({
      text: 'The cluster is initialized with 2 nodes',
      json: { nodes: ['a', 'b'], cluster_id: 'ours' },
    });
    const cluster = clusterOf({ a: { state: 'suspect' } }, { id: null });
    expect(rules.verify({ cluster, pinnedId: null }).seen).toHaveLength(3);
    expect(rules.verify({ cluster: two(), pinnedId: null }).answer).toBe('no');
  });
});
