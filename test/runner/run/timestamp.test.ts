import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { timestamp } from '../../../runner/run/timestamp.ts';

test('a timestamp is what toISOString gives', async () => {
  const dates = fc.date({ min: new Date(0), max: new Date('9999-01-01'), noInvalidDate: true });
  await fc.assert(
    fc.property(dates, (date) => {
      expect(timestamp(date)).toBe(date.toISOString());
    }),
  );
});
