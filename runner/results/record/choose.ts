// Orders tests so that any first part of the list is a good sample of them. Pure.

export interface Candidate {
  /** The steps and rows that it takes. */
  readonly places: ReadonlySet<string>;
  readonly cost: number;
}

/**
 * Takes the candidate with the most new places for its cost, again and again. Once all places are taken, those that are
 * left start over. `taken` are the places that other tests have already.
 */
export function orderByCoverage<Test extends Candidate>(
  tests: readonly Test[],
  taken: Iterable<string>,
): readonly Test[] {
  const order: Test[] = [];
  const left = new Set(tests);
  let covered = new Set(taken);
  while (left.size > 0) {
    const best = findBest(left, covered);
    if (best !== undefined) {
      order.push(best);
      left.delete(best);
      for (const place of best.places) covered.add(place);
    } else if (covered.size > 0) covered = new Set();
    else return [...order, ...left];
  }
  return order;
}

/** Undefined if none has a new place. */
function findBest<Test extends Candidate>(
  tests: Iterable<Test>,
  covered: ReadonlySet<string>,
): Test | undefined {
  let best: Test | undefined;
  let bestGain = 0;
  for (const test of tests) {
    const gain = test.places.difference(covered).size / test.cost;
    if (gain > bestGain) [best, bestGain] = [test, gain];
  }
  return best;
}
