// The choices of a sequence, all from one seed.
import { createSeededRandom } from '../../../cluster/io/random.ts';

export function createDice(seed) {
  const { fraction } = createSeededRandom(Math.imul(seed, 0x9e3779b1));
  const below = (bound) => Math.floor(fraction() * bound);
  return {
    fraction,
    below,
    chance: (probability) => fraction() < probability,
    pick: (items) => items[below(items.length)],
    /** `choices` are pairs of a weight and a value. */
    weigh(choices) {
      let rest = fraction() * choices.reduce((sum, [weight]) => sum + weight, 0);
      for (const [weight, value] of choices) {
        rest -= weight;
        if (rest < 0) return value;
      }
      throw new Error('No choice has any weight.');
    },
  };
}
