import { join } from 'node:path';
import { expect, test } from 'vitest';
import { acceptNotices, readAcceptances } from '../../../ops/commands/doctor/accepted.ts';
import { diagnose } from '../../../ops/commands/doctor/diagnose.ts';
import { reportOf, reportText } from '../../../ops/commands/doctor/report.ts';
import { change, look, table, walkPages } from '../../runner/plan/walk/walk-pages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { healthy } from './facts.ts';

const key = 'consolidation.interval';
const entry = { code: 'config-differs', node: 'b', object: key, reason: 'A small host.' };

function examine(interval: string, age: number) {
  const facts = healthy(['a', 'b', 'c']);
  for (const { id, api } of facts.nodes) {
    api.configuration = { [key]: id === 'b' ? interval : '1m' };
    if (id === 'b') api.metrics['engram_consolidation_freshness_seconds'] = age;
  }
  return reportOf(facts, diagnose(facts));
}

test.each([false, true])(
  'a difference without a symptom is no problem, and prints no code (brief: %s)',
  (isBrief) => {
    const report = examine('2m', 1);
    expect(report).toMatchObject({
      ok: true,
      notices: [{ code: 'config-differs', object: { kind: 'key', name: key } }],
    });
    expect(reportText(report, { isBrief })).toMatch(
      isBrief ? /^No problem found/ : /^Notice.*No problem found/s,
    );
    expect(reportText(report, { isBrief })).not.toContain('config-differs');
  },
);

test('a key is not blamed for a symptom that its value cannot explain', () => {
  expect(examine('2m', 9_000).findings.map(({ code }) => code)).toEqual(['consolidation-stale']);
});

test('a row captures the key that explains a symptom, even if its notice is accepted', () => {
  const output = reportText(acceptNotices(examine('4h', 9_000), [entry]));
  const rows = table('`config-differs <NODE word> <word> key <KEY any>` | Continue');
  expect(
    walkPages([look('ask') + rows + change('fix $NODE $KEY')], { prints: { ask: [output] } }).ran,
  ).toBe(`ask, fix b ${key}`);
});

test('only the very notice that is accepted is counted instead of shown', () => {
  const report = examine('2m', 1);
  expect(acceptNotices(report, [entry])).toMatchObject({ notices: [], accepted: 1 });
  expect(
    acceptNotices(report, [
      { ...entry, node: 'a' },
      { ...entry, object: 'profile' },
    ]),
  ).toEqual(report);
});

test('an entry needs a reason', async () => {
  const text = `[[accept]]\ncode = "config-differs"\nnode = "b"\nobject = "${key}"\n`;
  const folder = await scratchFolder({ bad: text, good: `${text}reason = "A small host."` });
  expect(readAcceptances(join(folder, 'good'))).toEqual([entry]);
  expect(readAcceptances(join(folder, 'bad'))).toContain('entry 1');
});
