// @module-tag full
// Sequences of procedures on test clusters, with the generator and the judge of the model.
// SEED=1234 replays one sequence, as far as its timing allows; SCHEDULES=30 runs that many.
// SEQUENCES_CHECKOUT=PATH tests the command line and the server of another checkout.
import { describe, it } from 'vitest';
import { scheduleSeeds } from '../../support/seeds.ts';
import { needsMachines } from '../support/machines.ts';
import { root } from '../support/ops.ts';
import { openMachines } from './machines/world.ts';
import { describeViolations, playSequence } from './play.ts';

const checkout = process.env.SEQUENCES_CHECKOUT ?? root;

describe('a sequence of procedures on machines', needsMachines, () => {
  it.each(scheduleSeeds(1, 3))(
    'keeps the six properties with seed %i',
    { timeout: 900_000 },
    async (seed) => {
      const played = await playSequence(seed, (setting) => openMachines(checkout, setting), {
        steps: 7,
      });
      if (played.violations.length > 0) throw new Error(describeViolations(seed, played));
    },
  );
});
