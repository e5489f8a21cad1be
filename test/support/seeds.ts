// Which schedules a simulation runs. SEED=1234 replays one, SCHEDULES=1000 runs that many.
import { isFull } from './scope.ts';

const { SEED: chosenSeed, SCHEDULES: chosenCount } = process.env;

/** `--seed` of the test commands, which print it. */
export const firstSeed = Number(chosenSeed ?? process.env['TEST_SEED'] ?? 1);

/** True if one schedule is replayed: then nothing is said about what many of them come to. */
export const isReplay = chosenSeed !== undefined;

export function scheduleSeeds(usual: number, full: number): readonly number[] {
  const count = Number(chosenCount ?? (isFull ? full : usual));
  return Array.from({ length: isReplay ? 1 : count }, (_, index) => firstSeed + index);
}
