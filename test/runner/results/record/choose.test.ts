// The order in which a sample takes tests.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { orderByCoverage } from '../../../../runner/results/record/choose.ts';

const sketch = (places: string, cost = 1) => ({ name: places, places: new Set(places), cost });

test('the test with the most new places for its time comes first', () => {
  const tests = [sketch('a'), sketch('abc'), sketch('abcdef', 10), sketch('de')];
  const order = (taken: string) => orderByCoverage(tests, taken).map(({ name }) => name);
  expect(order('')).toEqual(['abc', 'de', 'abcdef', 'a']);
  expect(order('abc').slice(0, 2)).toEqual(['de', 'abcdef']);
});

test('every test comes once, and none without a new place while one is untaken', async () => {
  const anyTest = fc.tuple(fc.stringMatching(/^[a-h]{0,4}$/), fc.integer({ min: 1, max: 100 }));
  await fc.assert(
    fc.property(fc.array(anyTest), (drawn) => {
      const tests = drawn.map(([places, cost]) => sketch(places, cost));
      const order = orderByCoverage(tests, []);
      expect([order.length, new Set(order).size]).toEqual([tests.length, tests.length]);
      let open = new Set(tests.flatMap(({ places }) => [...places]));
      for (const { places } of order) {
        expect(open.size === 0 || !open.isDisjointFrom(places)).toBe(true);
        open = open.difference(places);
      }
    }),
  );
});
