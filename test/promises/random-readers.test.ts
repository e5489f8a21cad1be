// Readers who keep to no order never get a change or a tick that a small model of the rules forbids.
import { expect, test } from 'vitest';
import { classOf } from '../../runner/model/step-class.ts';
import { readLibrary } from '../site/support/library.ts';
import { isQuick } from '../support/scope.ts';
import { isReplay, scheduleSeeds } from '../support/seeds.ts';
import {
  describeAction,
  indexRecordings,
  type Move,
  RandomReader,
} from './reader/random-reader.ts';
import { listRecordedRuns } from './reader/recorded-runs.ts';

const library = readLibrary();
const recordings = indexRecordings(library, listRecordedRuns());
const seeds = scheduleSeeds(isQuick ? 20 : 100, 10_000);

/** On a second day, the reader begins with a link back to a check, and later takes a change back. */
async function* actTwice(reader: RandomReader, story: string[]): AsyncGenerator<Move> {
  yield* reader.act();
  story.push(`return to ${reader.returnToCheck()?.id}`);
  let count = 0;
  for await (const move of reader.act()) {
    yield move;
    if (++count === 6) story.push(`undo ${reader.undoAnything()?.id}`);
  }
}

test(`${seeds.length} random readers, from the seed ${seeds[0]}, get no change and no tick that the model forbids`, {
  timeout: 60_000 + seeds.length * 1000,
}, async () => {
  const faults: string[] = [];
  const counts = { offered: 0, forbidden: 0, ticked: 0 };
  for (const seed of seeds) {
    const story: string[] = [];
    for await (const move of actTwice(new RandomReader(library, recordings, seed), story)) {
      const { offered, forbidden, ticked, unticked } = move;
      story.push(describeAction(move.action));
      const found = [
        ...offered.filter((step) => forbidden.includes(step)).map(({ id }) => `${id} is offered`),
        ...ticked.filter((step) => unticked.includes(step)).map(({ id }) => `${id} has a tick`),
        ...(move.isJoined ? ['a link with another value joins the incident'] : []),
        ...(move.isUnasked ? ['a click passes over a failure without a question'] : []),
      ];
      if (offered.some((step) => classOf(step) === 'destructive')) counts.offered += 1;
      if (forbidden.length > 0) counts.forbidden += 1;
      counts.ticked += ticked.length;
      if (found.length === 0) continue;
      faults.push(`SEED=${seed}: ${found.join(', ')} after ${story.join('; ')}`);
      break;
    }
  }
  expect(faults).toEqual([]);
  if (isReplay) return;
  // Neither a page that holds everything nor a model that allows everything may pass.
  expect(counts.offered).toBeGreaterThan(seeds.length);
  expect(counts.ticked).toBeGreaterThan(seeds.length);
  expect(counts.forbidden).toBeGreaterThan(seeds.length);
});
