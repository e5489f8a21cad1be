// Mutation testing of one area: `MUTATION_AREA=policy npx stryker run scripts/config/stryker.config.mjs`.
// `npm run test:full` runs all of them.
import { resolve } from 'node:path';
import { chosenArea } from '../test/mutation-areas.ts';

const { name, sources, minimumPercent } = chosenArea();

// Every mutant loads the same packages again.
process.env.NODE_COMPILE_CACHE = resolve('.cache/mutation/compiled');

export default {
  testRunner: 'vitest',
  vitest: { configFile: 'scripts/config/vitest.mutation.config.ts', related: false },
  mutate: [...sources],
  // The sandbox gets only what these tests import.
  ignorePatterns: [
    '/*',
    '!/cluster',
    '!/host',
    '!/ops',
    '!/runner',
    '!/scripts',
    '!/test',
    '!/*.json',
    '!/*.ts',
    '/test/runner/samples',
  ],
  disableTypeChecks: false,
  concurrency: 2,
  incremental: true,
  incrementalFile: `.cache/mutation/${name}.json`,
  tempDirName: '.cache/mutation/sandbox',
  reporters: ['clear-text', 'progress-append-only'],
  clearTextReporter: { reportTests: false, logTests: false },
  thresholds: { break: minimumPercent },
};
