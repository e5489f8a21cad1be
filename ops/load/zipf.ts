// Key distribution similar to real usage: a few keys are frequent, most are rare. Algorithm of Gray et al., "Quickly
// generating billion-record synthetic databases" (SIGMOD 1994), which YCSB uses too.

/** Uniformly distributed number, at least 0 and below 1. */
export type Random = () => number;

/**
 * Draws ranks from 0 to `count` - 1. The probability of rank r is proportional to 1 / (r + 1) ** `skew`. With `skew` 0
 * all ranks are equally likely; it must be below 1, and 0.99 is customary.
 */
export function createZipf(count: number, skew: number, random: Random): () => number {
  if (skew === 0) return () => Math.floor(random() * count);
  const sum = zeta(count, skew);
  const alpha = 1 / (1 - skew);
  const eta = (1 - (2 / count) ** (1 - skew)) / (1 - zeta(2, skew) / sum);
  const secondUpTo = 1 + 0.5 ** skew;
  return () => {
    const drawn = random();
    const scaled = drawn * sum;
    if (scaled < 1 || count === 1) return 0;
    if (scaled < secondUpTo) return 1;
    return Math.min(count - 1, Math.floor(count * (eta * drawn - eta + 1) ** alpha));
  };
}

function zeta(count: number, skew: number): number {
  const summed = count === ycsbRanks ? 10_000 : count;
  let sum = 0;
  for (let rank = 1; rank <= summed; rank += 1) sum += 1 / rank ** skew;
  // The rest as an integral, by the midpoint rule.
  return sum + ((count + 0.5) ** (1 - skew) - (summed + 0.5) ** (1 - skew)) / (1 - skew);
}

const ycsbRanks = 1e10;

/** YCSB's `zipfian`: ten billion ranks, hashed onto the keys. The hottest key gets about 3.8 %, however many there are. */
export function createScrambledZipf(count: number, skew: number, random: Random): () => number {
  const draw = createZipf(ycsbRanks, skew, random);
  return () => Math.floor(createRandom(draw())() * count);
}

/** Returns the same sequence for the same seed (mulberry32), so that a run can be repeated. */
export function createRandom(seed: number): Random {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}
