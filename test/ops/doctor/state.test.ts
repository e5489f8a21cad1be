// What doctor says about the state of the database, and when it gives no all-clear although the nodes work.
import { expect, test } from 'vitest';
import { type Access, readAccess } from '../../../ops/commands/doctor/collect/access.ts';
import { now as hostNow, inspect } from '../../host/evidence-hosts.ts';
import { examine, stopNode } from './examination.ts';
import { healthy, now } from './facts.ts';

const ids = ['db-a', 'db-b', 'db-c'];

function audit(agoMs: number, operation: string, status: number, more: object = {}): string {
  const timestamp = new Date(now - agoMs).toISOString();
  const client = { principal: 'billing', address: '192.0.2.9' };
  return JSON.stringify({ timestamp, message: 'audit', operation, status, ...client, ...more });
}

function refuse(status: number, agoMs: number, keyLines: readonly string[] = []): Access[] {
  const lines = [0, 1, 2].map((step) =>
    audit(agoMs + 1_000 * step, 'POST /api/v1/memories/remember', status, { reason: 'No.' }),
  );
  return [readAccess('db-a', [...lines, ...keyLines])];
}

test('in an incident, the screen has what was ordered through the API, and the settings that are not the default', async () => {
  const facts = healthy(ids);
  stopNode(facts, 'db-b');
  for (const { api } of facts.nodes)
    api.configuration = {
      profile: 'default',
      'cluster.rebalance.auto': 'false',
      'cluster.replication.factor': '2',
    };
  const order = audit(0, 'POST /api/v1/cluster/nodes/:id/forget', 200, { params: { id: 'db-x' } });
  const endedDrain = audit(0, 'POST /api/v1/cluster/nodes/:id/drain', 200, {
    params: { id: 'db-a' },
  });
  const { screen } = await examine(facts, () => ({
    access: [readAccess('db-a', [order, endedDrain])],
  }));
  expect(screen).not.toContain('drain');
  expect(screen).toContain(
    'POST /api/v1/cluster/nodes/db-x/forget, with the key billing from 192.0.2.9',
  );
  expect(screen).toContain('┆ cluster.rebalance.auto = false (default true)\n');
});

const expired = ['"name": "billing"', '"expires_at": "2029-12-31T23:00:00.000Z"'];

test.for([
  ['that lacks a right', 403, [], false],
  ['whose key has expired', 401, expired, false],
  ['whose key was revoked', 401, [...expired, 'revoked-revoked'], true],
  ['that has met a limit of the cluster', 409, [], false],
  ['that sends nonsense', 400, [], true],
] as const)(
  'a client %s is shown, and leaves an all-clear or not',
  async ([, status, keys, isClear]) => {
    const { screen, report } = await examine(healthy(ids), (seconds) => ({
      access: refuse(status, -1_000 * seconds, keys),
    }));
    expect(screen).toContain(`billing from 192.0.2.9 got ${status}`);
    expect(report.ok).toBe(isClear);
  },
);

test('a client that lacked a right until a moment ago leaves an all-clear', async () => {
  const { report } = await examine(healthy(ids), () => ({ access: refuse(403, 0) }));
  expect(report.ok).toBe(true);
});

test('without Prometheus, a node whose network has changed gets no all-clear for an alert about reaching it', async () => {
  const facts = healthy(ids);
  const request = { first: true, alert: 'EngramNodeDown', node: 'db-b' };
  const show = async (prefix: number) => {
    const { records, now: present, ...rest } = inspect('db-b', {});
    const setNetwork = (state: typeof present, length: number) => {
      const address = [`10.0.0.2/${length} dev eth0`];
      return new Map([...state.facts, ['peer', ['10.0.0.1']], ['address', address]]);
    };
    const inspection = {
      ...rest,
      records: records.map((record) => ({ ...record, facts: setNetwork(record, 24) })),
      now: { ...present, facts: setNetwork(present, prefix) },
    };
    const hosts = { examined: [inspection], failures: [] };
    return (await examine(facts, () => ({ hosts }), request)).screen;
  };
  expect(await show(24)).toMatch(/^.*Prometheus was not asked\.\n.*No problem found on db-b$/s);
  expect(await show(28)).toMatch(/10\.0\.0\.2\/28.*\ncause-unknown {2}db-b {2}warning/s);
});

/** The hosts after some seconds. db-a has lost db-b at these times, which count from the start of the examination. */
function loseMember(losses: readonly number[], seconds: number) {
  const text = JSON.stringify({
    message: 'member-changed',
    member: 'db-b',
    state: 'dead',
    level: 'info',
  });
  const complaints = losses.filter((at) => at <= seconds).map((at) => ({ at: hostNow + at, text }));
  const examined = ids.map((id) => {
    const one = inspect(id, {});
    const activity = { ...one.activity, complaints: id === 'db-a' ? complaints : [] };
    return { ...one, now: { ...one.now, at: hostNow + seconds }, activity };
  });
  return { hosts: { examined, failures: [] } };
}

test('a member that was lost repeatedly until a fix gets its all-clear once the next loss is overdue', async () => {
  const { report, waitedMs } = await examine(healthy(ids), (seconds) =>
    loseMember([-8, -2], seconds),
  );
  expect(report.ok).toBe(true);
  expect(waitedMs).toBeLessThan(20_000);
});

test('a member that is lost once more comes and goes', async () => {
  const { screen, waitedMs } = await examine(healthy(ids), (seconds) =>
    loseMember([-8, -2, 4], seconds),
  );
  expect(screen).toContain('it comes and goes');
  expect(waitedMs).toBeLessThan(10_000);
});

test.for([
  ['drained', true, false],
  ['in service', false, true],
] as const)(
  'a decommission whose only heir is %s leaves an all-clear or not',
  async ([, isDrained, isClear]) => {
    const facts = healthy([...ids, 'db-d']);
    facts.cluster.spaces = [{ id: 'orders', primary: 'db-a', replicas: ['db-c', 'db-d'] }];
    facts.cluster.decommissions = [
      { node: 'db-d', state: 'moving', startedAt: now, spacesLeft: ['orders'], failure: null },
    ];
    for (const { id, api } of facts.nodes)
      if (id === 'db-b' && isDrained) api.drainedSince = now - 60_000;
    const { report, screen } = await examine(facts);
    expect(report.ok).toBe(isClear);
    expect(screen.includes('orders can move only to db-b')).toBe(!isClear);
  },
);

test.for([
  ['still counts as a member is not sent to its configuration', true, 'cause-unknown'],
  ['never was a member is', false, 'node-not-joined'],
] as const)('an empty node that %s', async ([, isVoter, code]) => {
  const facts = healthy(ids);
  for (const { id, api, host } of facts.nodes) {
    if (api.partition && !isVoter) api.partition.voters.pop();
    if (id !== 'db-c') continue;
    Object.assign(api.health ?? {}, { initialized: false });
    Object.assign(host?.data ?? {}, { cluster: null });
    api.partition = null;
  }
  expect((await examine(facts)).report.findings[0]).toMatchObject({ code, node: 'db-c' });
});
