import { expect, test } from 'vitest';
import { judgeBackup, judgeMoment } from '../../../../ops/procedures/backup/check.ts';
import type { BackupAnswer } from '../../../../ops/procedures/backup/state.ts';
import { makeBackup, makeNodes, makeRestore, moment, restoredBy, targetMs } from './world.ts';

const hour = 3_600_000;
const judge = (answer: BackupAnswer, limitMs = 26 * hour) =>
  judgeBackup(answer, { source: 'file:///b', nowMs: targetMs + hour, limitMs });

test('a recent backup passes, with the moments that it reaches', () => {
  expect(judge(makeBackup({}, { faults: ['a file'] }))).toEqual({
    passed: true,
    lines: [
      'Damaged: a file',
      'The newest whole backup is snap_1, 2 h old',
      `snap_1 can be restored to any moment from 2026-01-05T09:00:00.000Z to ${moment}`,
      'The backup is recent enough',
    ],
  });
  expect(judge(makeBackup({ cutMs: targetMs })).lines[1]).toBe(
    `snap_1 can be restored only to its own moment, ${moment}`,
  );
});

test.each<[string, BackupAnswer, number, RegExp]>([
  [
    'none',
    makeBackup({}, { chosen: undefined, faults: ['x'] }),
    26,
    /^Damaged: x\nfile:\/\/\/b has no whole backup/,
  ],
  ['too old', makeBackup(), 2, /2 h old\nsnap_1 can be restored/],
  [
    'from before the last restore',
    makeBackup({ isPresent: false }),
    26,
    /^snap_1 can be restored.*\n.*no backup since its last restore/,
  ],
  [
    'with broken logs',
    makeBackup({ areLogsBroken: true }),
    26,
    /logs are missing or damaged.*backup archive/,
  ],
])('a backup is overdue if the newest is %s', (_, answer, hours, expected) => {
  const { passed, lines } = judge(answer, hours * hour);
  expect([passed, lines.at(-1)]).toEqual([false, 'A backup is overdue']);
  expect(lines.join('\n')).toMatch(expected);
});

test('snapshots that cannot be restored are counted, and named only if no other one is left', () => {
  const passedOver = [{ snapshot: 'snap_2', reason: 'it is cut short' }];
  const { passed, lines } = judge(makeBackup({}, { passedOver }));
  expect([passed, lines[0]]).toEqual([
    true,
    expect.stringMatching(/^1 newer snapshots cannot be restored/),
  ]);
  expect(lines.join()).not.toContain('snap_2');
  expect(judge(makeBackup({}, { passedOver, chosen: undefined })).lines[0]).toBe(
    'Not usable: snap_2, because it is cut short',
  );
});

test.each([
  [targetMs, targetMs, 'ok'],
  [targetMs + 250, targetMs + 250, 'ok'],
  [targetMs + 250, targetMs, 'ok'],
  [targetMs + 1_000, targetMs, 'fail'],
  [targetMs - 1, targetMs, 'fail'],
])('a restore to %d, compared with the target %d, is %s', (momentMs, wantedMs, state) => {
  const hosts = makeNodes({}, restoredBy(makeRestore({ momentMs })), {});
  expect(judgeMoment(wantedMs, hosts).state).toBe(state);
});

test('without a record, the target is not said to be compared', () => {
  expect(judgeMoment(targetMs, makeNodes())).toMatchObject({
    state: 'warn',
    detail: expect.stringContaining('not compared'),
  });
});
