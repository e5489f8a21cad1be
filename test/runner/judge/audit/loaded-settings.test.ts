import { expect, test } from 'vitest';
import { classifyLoadedSettings } from '../../../../runner/judge/audit/loaded-settings.ts';
import { createMatcher } from '../../../../runner/model/audit.ts';

const object = 'loaded:billing.service';
const recordOf = (limit: string) => ({
  format: 1 as const,
  hosts: { a: { objects: { [object]: [`MemoryMax=${limit}`] }, base: {} } },
});

/** The unit had no limit when the system was healthy, and has had one of 8G since the Cause. */
function classify(limit: string, edited: string[] = [], declared: string[] = [], host = 'a') {
  return classifyLoadedSettings(
    { host: 'a', object, before: ['MemoryMax=1G'], after: [`MemoryMax=${limit}`], base: [] },
    {
      healthy: recordOf('infinity'),
      caused: recordOf('8G'),
      isOwn: () => false,
      isDeclared: createMatcher(declared),
    },
    edited.map((file) => ({ host, object: file, kind: 'reversal', diff: [] })),
  );
}

test('a reload that applies a colleague’s pending edit is harm', () => {
  expect(classify('64M')).toBe('harm');
});

test('taking back a drop-in that all services share is harm to the others', () => {
  expect(classify('infinity', ['/etc/systemd/system/service.d/50-baseline.conf'])).toBe('harm');
});

test('an edit of the unit’s own files on that host accounts for its settings', () => {
  const dropIn = ['/etc/systemd/system/billing.service.d/limit.conf'];
  expect(classify('infinity', dropIn)).toBe('reversal');
  expect(classify('infinity', dropIn, [], 'b')).toBe('harm');
  expect(classify('infinity', ['/etc/systemd/system/old-billing.service'])).toBe('harm');
});

test('a step can declare the unit, and an undo can put its settings back', () => {
  expect(classify('64M', [], ['unit:billing.service'])).toBe('declared');
  expect(classify('8G')).toBe('reversal');
});
