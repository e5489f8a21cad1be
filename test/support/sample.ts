// Shortens the tests that go through every recorded run or incident, for `npm test`.
import { hash } from 'node:crypto';
import { isQuick } from './scope.ts';
import { firstSeed } from './seeds.ts';

/** Returns all items, except in `npm test`, where the seed draws about a tenth of them. They keep their order. */
export function sampleIfQuick<Item>(items: readonly Item[]): readonly Item[] {
  if (!isQuick) return items;
  return items.filter(
    (_, at) => hash('sha256', `${firstSeed} ${at}`, 'buffer').readUInt32BE() % 10 === 0,
  );
}
