// A page that is proven without API keys can leave out what a real cluster requires.
import { glob, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const fixtures = join(import.meta.dirname, '../../content/_fixtures');

test('every fixture has API keys, unless its pages begin with a bare Debian and make their own', async () => {
  const orders: string[] = [];
  for await (const file of glob(`${fixtures}/*.md`))
    orders.push(...((await readFile(file, 'utf8')).match(/engram-ops cluster up .*/g) ?? []));
  expect(orders.length).toBeGreaterThan(5);
  expect(orders.filter((order) => !/--keys|--installed nothing/.test(order))).toEqual([]);
});
