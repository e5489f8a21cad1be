import { expect, test } from 'vitest';
import type { Exit } from '../../../ops/commands/doctor/facts.ts';
import { lookUntilSure } from '../../../ops/commands/doctor/look.ts';
import type { LookOrder } from '../../../ops/commands/doctor/next-look.ts';
import { reportOf } from '../../../ops/commands/doctor/report.ts';
import { healthy } from './facts.ts';

type Facts = ReturnType<typeof healthy>;
type Change = (facts: Facts) => void;

/** A healthy cluster, changed as each look finds it; the last change stays. */
async function examineBy(first: boolean, ...changes: readonly Change[]) {
  const deadlines: number[] = [];
  const look = async ({ timeoutMs }: LookOrder) => {
    const facts = healthy(['a', 'b', 'c']);
    (changes[deadlines.length] ?? changes.at(-1))?.(facts);
    deadlines.push(timeoutMs);
    return facts;
  };
  const { facts, findings } = await lookUntilSure(
    look,
    () => ({ first, only: undefined }),
    () => undefined,
  );
  const report = reportOf(facts, findings);
  return { deadlines, first: report.findings[0]?.code, gaps: report.not_checked.length };
}

const examine = (...changes: readonly Change[]) => examineBy(true, ...changes);
const whole = () => undefined;
const cutOff = (facts: Facts) =>
  void facts.unchecked.push({ node: 'b', what: 'the configuration', why: 'no answer in time' });

test('a look that a slow host has cut short is repeated with more time', async () => {
  expect(await examine(cutOff, whole)).toEqual({ deadlines: [9_000, 30_000], gaps: 0 });
});

test('a check that hangs for good gets one long look, and is then listed', async () => {
  expect(await examine(cutOff)).toEqual({ deadlines: [9_000, 30_000], gaps: 1 });
});

test('a host that is away is named after one look', async () => {
  const away = (facts: Facts) => {
    const text = 'no answer in time';
    const node = facts.nodes[1];
    if (node === undefined) throw new Error('No node');
    node.host = null;
    node.loginFailure = { kind: 'unreachable', text };
    node.api = { ...node.api, health: null, failure: { kind: 'silent', text } };
    facts.unchecked.push({ node: 'b', what: 'the host', why: text });
  };
  expect(await examine(away)).toMatchObject({ deadlines: [9_000], first: 'host-unreachable' });
});

const blocked = (facts: Facts) => {
  for (const link of facts.nodes[0]?.host?.network?.links ?? [])
    if (link.to === 'b') link.tcp = 'blocked';
};

test('a link that is blocked during two looks is named without a third', async () => {
  expect(await examine(blocked)).toMatchObject({ deadlines: [9_000, 9_000], first: 'tcp-blocked' });
});

test('a link that is blocked during one look only is no finding', async () => {
  expect(await examine(blocked, whole)).toEqual({ deadlines: [9_000, 9_000], gaps: 0 });
});

/** Node b has failed, and nothing on its host says why. */
const ended =
  (how: Partial<Exit>, times = 1) =>
  (facts: Facts) => {
    const node = facts.nodes[1];
    if (!node?.host) throw new Error('No node');
    node.api = { ...node.api, health: null, failure: { kind: 'silent', text: 'refused' } };
    for (const link of node.host.network?.links ?? []) if (link.to === 'b') link.tcp = 'blocked';
    const exit = {
      at: 0,
      agoMs: 0,
      status: 'status=1/FAILURE',
      crashed: false,
      error: null,
      ...how,
    };
    const exits = Array(times).fill(exit);
    Object.assign(node.host.service, { state: 'failing', pid: null, upMs: null, exits });
  };

test('a failed start whose cause is gone at the next start is no finding', async () => {
  expect(await examine(ended({}), ended({ agoMs: 3_000 }), whole)).toEqual({
    deadlines: [9_000, 9_000, 9_000],
    gaps: 0,
  });
});

test('a start that fails again is named at once', async () => {
  expect(await examine(ended({}), ended({ at: 6_000 }))).toMatchObject({
    deadlines: [9_000, 9_000],
    first: 'service-crashing',
  });
});

test.each([
  ['nothing has tried again for a minute', ended({ agoMs: 60_000 })],
  ['was killed', ended({ crashed: true })],
  ['has failed three times with an error', ended({ error: 'Cannot listen' }, 3)],
])('a node that %s is named after one look', async (_, change) => {
  expect(await examine(change)).toMatchObject({ deadlines: [9_000], first: 'service-crashing' });
});

test('a start that systemd has left out is named after one look', async () => {
  const skipped = (facts: Facts) => {
    ended({}, 0)(facts);
    const start = { hasNeverRun: false, queuedBehind: null, isSkipped: true, cycle: [] };
    Object.assign(facts.nodes[1]?.host?.service ?? {}, { state: 'stopped', start });
  };
  expect(await examine(skipped)).toMatchObject({ deadlines: [9_000], first: 'start-blocked' });
});

test('without --first, a look that was cut short gives no all-clear', async () => {
  expect(await examineBy(false, cutOff, blocked)).toMatchObject({
    deadlines: [9_000, 30_000],
    first: 'tcp-blocked',
  });
});

test('without --first, a finding does not wait for a slow host', async () => {
  const both = (facts: Facts) => {
    cutOff(facts);
    blocked(facts);
  };
  expect(await examineBy(false, both)).toMatchObject({ deadlines: [9_000], gaps: 1 });
});
