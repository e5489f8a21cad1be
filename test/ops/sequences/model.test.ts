// Sequences of procedures in the model of the hosts, against the six properties of judge/judge.ts.
// SEED=1234 replays one sequence; SCHEDULES=1000 runs that many instead of the usual number.
import { describe, expect, it } from 'vitest';
import { firstSeed, isReplay, scheduleSeeds } from '../../support/seeds.ts';
import { procedures } from './commands.ts';
import { mutants } from './model/mutants.ts';
import { openModel } from './model/world.ts';
import { describeViolations, playSequence } from './play.ts';

const steps = 12;

/** Returns how often each command has ended in each way. */
async function playAll(seeds) {
  const total = {};
  for (const seed of seeds) {
    const played = await playSequence(seed, openModel, { steps });
    if (played.violations.length > 0) throw new Error(describeViolations(seed, played));
    for (const [end, count] of Object.entries(played.tally)) total[end] = (total[end] ?? 0) + count;
  }
  return total;
}

const countFrom = (first, length) => Array.from({ length }, (_, index) => first + index);

describe('sequences of procedures in the model', () => {
  const seeds = scheduleSeeds(100, 100);

  it(`keep the six properties, from seed ${firstSeed} on`, {
    timeout: 60_000 + seeds.length * 100,
  }, async () => {
    expect(await playAll(seeds)).not.toEqual({});
  });

  it.skipIf(isReplay)(
    `keep them for 5,000 seeds from ${firstSeed} on`,
    { tags: 'full', timeout: 900_000 },
    async () => {
      const ends = Object.keys(await playAll(countFrom(firstSeed, 5_000)));
      // An end that no sequence reaches would be proved by nothing.
      for (const name of procedures)
        for (const end of ['succeeds', 'is refused', 'is interrupted', 'fails'])
          expect(ends).toContain(`${name} ${end}`);
    },
  );

  it('see every procedure succeed, be refused and be interrupted', async () => {
    const ends = Object.keys(await playAll(countFrom(1, 400)));
    for (const name of procedures)
      for (const end of ['succeeds', 'is refused', 'is interrupted'])
        expect(ends).toContain(`${name} ${end}`);
  });

  it('tell the same story for the same seed', async () => {
    const play = () => playSequence(firstSeed, openModel, { steps });
    expect(await play()).toEqual(await play());
  });
});

describe('the judge of the sequences', { tags: 'full', timeout: 300_000 }, () => {
  it.each(mutants)(
    'finds property $property broken if $what',
    async ({ property, name, change }) => {
      const mutate = (rules, command, site) =>
        command.name === name ? { ...rules, ...change(rules, command, site) } : rules;
      const open = (setting, dice) => openModel(setting, dice, mutate);
      const isBroken = (violation) => violation.startsWith(`Property ${property},`);
      let isFound = false;
      for (let seed = 1; seed <= 2_000 && !isFound; seed++)
        isFound = (await playSequence(seed, open, { steps })).violations.some(isBroken);
      expect(isFound).toBe(true);
    },
  );
});
