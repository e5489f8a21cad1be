// Generated SQL steps do what plain psql does, and one that fails leaves only what its page says.
// SEED=17 repeats one page, and SCHEDULES=1000 draws that many.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  needsPostgresql,
  type Postgresql,
  psqlReleases,
  startPostgresql,
} from '../support/postgresql.ts';
import { scheduleSeeds } from '../support/seeds.ts';
import { drawTrials, listDifferences } from './sql/compare.ts';
import { sharedObjects } from './sql/grammar.ts';

const seeds = scheduleSeeds(15, 400);
const batches = Map.groupBy(seeds, (_, index) => Math.floor(index / 20));

describe('generated SQL steps', needsPostgresql, () => {
  let server: Postgresql;
  beforeAll(async () => {
    server = await startPostgresql();
    await server.query(sharedObjects);
  });
  afterAll(() => server?.stop());

  for (const { release, path, needsIt } of psqlReleases)
    for (const batch of batches.values())
      test(`end as in psql ${release}, with the seeds from ${batch[0]}`, {
        ...needsIt,
        timeout: 600_000,
      }, async () => {
        const trials = (await Promise.all(batch.map(drawTrials))).flat();
        const differences = await listDifferences(trials, server, path);
        expect(differences).toEqual([]);
      });
});
