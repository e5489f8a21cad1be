// The unit tests that Stryker runs for one area; see stryker.config.mjs.
import { defineConfig } from 'vitest/config';
import { chosenArea } from '../test/mutation-areas.ts';

const largePackages = [
  'diff',
  'execa',
  'remark',
  'remark-frontmatter',
  'remark-parse',
  'unified',
  'yaml',
  'zod',
];

export default defineConfig({
  test: {
    tags: [
      { name: 'full', skip: true },
      { name: 'stress', skip: true },
    ],
    setupFiles: ['test/support/few-examples.ts'],
    include: [...chosenArea().tests],
    exclude: ['**/*.process.test.ts'],
    testTimeout: 60_000,
    // Each mutant gets a new worker, which spends most of its time loading modules.
    isolate: false,
    deps: { optimizer: { ssr: { enabled: true, include: largePackages } } },
  },
});
