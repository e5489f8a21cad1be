import { expect, test } from 'vitest';
import { readMoment } from '../../../ops/checks/recovery.ts';

test.for([
  '1767607140',
  '2026-01-05 09:59 UTC',
  '2026-01-05T09:59:00Z',
  '2026-01-05T10:59:00+01:00',
  'Mon Jan  5 09:59:00 UTC 2026',
])('the moment can be written as %s', (text) => {
  expect(readMoment(text, '--to')).toBe(1_767_607_140);
});

test.for([
  '09:59 UTC',
  '2026-01-05 09:59',
  '05/01/2026 09:59 UTC',
  '2026-02-30 09:59 UTC',
  '1767607140000',
])('%s is refused, because it is not one certain moment', (text) => {
  expect(() => readMoment(text, '--to')).toThrow('with its zone');
});
