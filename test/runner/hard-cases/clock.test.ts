import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const runner = resolve(import.meta.dirname, '../../../runner');

test('no duration is measured by the clock on the wall', () => {
  const files = readdirSync(runner, { recursive: true, encoding: 'utf8' });
  // The age of a file, of a journal, and of a request that another process answers, is measured by the clock that stamped it.
  const others = new Set([
    'project/pages/page-cache.ts',
    // Its moments are compared with those of notifications, which the fixture's receiver has stamped.
    'exercises/drill/run-drill.ts',
    'incident/live/journal/list.ts',
    'incident/live/journal/private-values.ts',
    'incident/live/approvals/approvals.ts',
    'servers/receive/drill.ts',
    // A message outlasts the process, and `Retry-After` may be a date.
    'servers/receive/outbox.ts',
    'system/chat/post.ts',
    // They only format time stamps.
    'results/record/order.ts',
    'incident/log/from-report.ts',
    'incident/log/timeline.ts',
    // It prints the time stamps of a journal.
    'incident/live/recap.ts',
    // It checks that a typed date exists.
    'incident/log/moment.ts',
    // The age of a lock is that of its file.
    'system/file-lock.ts',
    // A lease also runs out while the computer sleeps, which only this clock counts.
    'incident/live/page-lock.ts',
  ]);
  const sources = files.filter((file) => file.endsWith('.ts') && !others.has(file));
  // A time stamp is the only thing that this clock is for.
  const wall = /Date\.now\(|new Date\((?!\)\.toISOString\(\))|process\.hrtime/;
  const found = sources.filter((file) => wall.test(readFileSync(join(runner, file), 'utf8')));
  expect(sources.length).toBeGreaterThan(100);
  expect(found).toEqual(['run/timestamp.ts']);
});
