// What doctor says from the nodes' disks.
import { expect, test } from 'vitest';
import { keepReason, quoteText } from '../../../host/model/mask.ts';
import type { Disk } from '../../../ops/client/disks.ts';
import { isLogSuspect } from '../../../ops/commands/doctor/collect/read-log-files.ts';
import { diagnose } from '../../../ops/commands/doctor/diagnose.ts';
import { reportOf } from '../../../ops/commands/doctor/report.ts';
import { copyTo, diskWith, history, voters } from '../procedures/restart-disks.ts';
import { healthy, now } from './facts.ts';

function clusterWith(disks: readonly Disk[], stopped: readonly string[] = []) {
  const facts = healthy(voters);
  for (const [at, node] of facts.nodes.entries()) {
    Object.assign(node, { disk: disks[at] });
    if (!stopped.includes(node.id)) continue;
    Object.assign(node.api, { health: null, members: null, partition: null, settings: null });
    for (const link of facts.nodes.flatMap(({ host }) => host?.network?.links ?? []))
      if (link.to === node.id) Object.assign(link, { tcp: 'blocked', udp: false });
    node.api.failure = { kind: 'silent', text: 'connection refused', closed: 'refused' };
    Object.assign(node.host?.service ?? {}, { state: 'stopped', pid: null, upMs: null });
  }
  return facts;
}

const upTo = (sequence: number) => diskWith([copyTo(sequence)]);
const damaged: Disk = { kind: 'damaged', reason: 'Records are missing.' };
const restored = {
  ...diskWith([copyTo(10)], { ...history, epoch: 1, recovery: 'ab' }),
  restore: { snapshot_id: 'snap_1', until_ms: null, restored_at_ms: now, previous_path: '/old' },
};

test('the stopped node with the newest data comes first, and a disk that was set back is named', () => {
  const findings = diagnose(clusterWith([upTo(10), upTo(20), upTo(50)], voters));
  expect(findings.map(({ node }) => node)).toEqual(['c', 'b', 'a']);
  expect(findings[0]?.evidence.join('\n')).toMatch(
    /Newest data: c .* Behind: b .*, a .*\nA disk was set back: a and b would form a majority/,
  );
});

test('a disk that was set back is named at once, also if the first finding is another one', () => {
  const facts = clusterWith([upTo(10), upTo(20), upTo(50)], voters);
  Object.assign(facts.nodes[2]?.host?.service ?? {}, { state: 'masked' });
  const [first] = diagnose(facts);
  expect(first?.code).toBe('service-masked');
  expect(first?.evidence.join('\n')).toContain('A disk was set back: a and b');
});

test('a node that has merely stopped early is behind, and an uncommitted entry is no difference', () => {
  const evidenceOf = (...disks: Disk[]) => diagnose(clusterWith(disks, voters))[0]?.evidence ?? [];
  expect(evidenceOf(upTo(10), upTo(50), upTo(50)).at(-1)).toMatch(
    /^Newest data: b .*, c .* Behind: a/,
  );
  expect(evidenceOf(upTo(50), upTo(50), upTo(51))).toHaveLength(1);
});

test('a restore of some nodes is the finding, and the packets that they refuse are none', () => {
  const facts = clusterWith([restored, restored, upTo(50)]);
  for (const { id, host } of facts.nodes)
    for (const link of host?.network?.links ?? []) link.udp = (id === 'c') === (link.to === 'c');
  const findings = diagnose(facts);
  expect(findings.map(({ code }) => code)).toEqual(['histories-differ']);
  expect(findings[0]?.evidence.join('\n')).toMatch(
    /a, b: restored at 00:00:00 from snap_1.*a:\/old, b:\/old\nc: never restored.*#if-a-restore-is-half-done/s,
  );
});

test("a restore under a colleague's mark is left to them", () => {
  const facts = clusterWith([restored, upTo(50), upTo(50)], voters);
  const mark = { who: 'ana', why: 'restore', until: '2031-01-01T00:00:00Z', nodes: voters };
  for (const node of facts.nodes) node.mark = mark;
  expect(new Set(diagnose(facts).map(({ code }) => code))).toEqual(new Set(['under-maintenance']));
});

test.each([
  [[upTo(9), damaged, upTo(9)], 'log-damaged'],
  [[upTo(9), damaged, damaged], 'disks-damaged'],
])('there is no all-clear for any node while another could not start again', (disks, code) => {
  const facts = clusterWith(disks);
  expect(reportOf(facts, diagnose(facts), 'a').findings).toMatchObject([{ code }]);
});

const segment = (record: number, born: number, changed: number) =>
  `${born} ${changed} wal/wal-${record.toString(16).padStart(16, '0')}.log`;
const checkpoint = '300 300 checkpoints/checkpoint-0000000000000020.jsonl';

test.each([
  ['one segment', false, ['1 100 wal', segment(1, 100, 900)]],
  ['two segments', false, ['1 200 wal', segment(1, 100, 200), segment(9, 200, 900)]],
  ['segments without times of birth', false, ['0 200 wal', segment(1, 0, 200), segment(9, 0, 900)]],
  ['a trimmed log', false, ['1 301 wal', segment(33, 200, 900), checkpoint]],
  [
    'a log that begins after its checkpoint',
    true,
    ['1 301 wal', segment(34, 200, 900), checkpoint],
  ],
  ['no first segment', true, ['1 200 wal', segment(9, 200, 900)]],
  ['no segment', true, ['1 200 wal']],
  [
    'a folder that was changed later',
    true,
    ['1 800 wal', segment(1, 100, 150), segment(9, 200, 900)],
  ],
  [
    'an old segment that was written to',
    true,
    ['1 200 wal', segment(1, 100, 800), segment(9, 200, 900)],
  ],
])('the log of a running node with %s is read: %s', (_, isRead, lines) => {
  expect(isLogSuspect(lines)).toBe(isRead);
});

test('a long line of a log loses its other fields, and never its reason', () => {
  const reason = `"reason":"${'Many words. '.repeat(30)}It was \\"restored\\"."`;
  const line = `{"message":"refused","address":"${'x'.repeat(200)}",${reason},"more":1}`;
  expect(quoteText(line)).toBe(`{"message":"refused",…${reason}`);
  expect(keepReason('{"message":"refused","reason":"short"}', 180)).toBeUndefined();
});
