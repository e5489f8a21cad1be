import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { incidents } from '../../../ops/commands/train/incidents.ts';
import { alertSlug } from '../../../runner/index.ts';
import { siteOptions } from '../../../src/site-options.ts';
import { readDrills } from '../../../starlight/index.ts';
import { shippedRules } from '../../site/support/project.ts';

const root = join(import.meta.dirname, '../../..');
const shipped = shippedRules().map(({ name }) => name);

test('every shipped alert has one drill', () => {
  const rehearsed = incidents(root).flatMap(({ alert, isDrill }) => (isDrill ? [alert] : []));
  expect(rehearsed.toSorted()).toEqual(shipped.toSorted());
});

// A new alert has none until its drill has run, and the status page says so.
test('every published drill has its pictures', () => {
  const drilled = readDrills(root, siteOptions.shippedDrills).map(({ alert }) => alert);
  expect(drilled.length).toBeGreaterThanOrEqual(34);
  const files = drilled.flatMap((name) =>
    ['fault', 'fixed'].map((state) => `src/assets/drills/${alertSlug(name)}-${state}.webp`),
  );
  expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});
