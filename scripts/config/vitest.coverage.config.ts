// Coverage of the folders without I/O by their unit tests. Part of `npm run test:full`.
import { defineConfig } from 'vitest/config';
import { procedureRules } from '../test/mutation-areas.ts';

const runner = '{page,plan,judge,results/report,mask,model}';
const cluster = '{model,swim,placement,replication,wal,store,gossip,backup,security}';
const host = '{compare,model,network,findings,evidence}';

export default defineConfig({
  test: {
    tags: [{ name: 'full', skip: true }, { name: 'stress' }],
    setupFiles: ['test/support/seeded-properties.ts'],
    include: [
      `test/runner/${runner}/**/*.test.ts`,
      'test/runner/samples.test.ts',
      `test/cluster/${cluster}/**/*.test.ts`,
      'test/host/**/*.test.ts',
      // They test the rules in `host/findings/` and `host/evidence/`.
      'test/ops/doctor/*.test.ts',
      'test/ops/{procedures,secret}/**/*.test.ts',
    ],
    exclude: [
      // The taint tracker runs in its test's own process, which starts bash only to learn the right answers.
      '**/!(taint).process.test.ts',
      // A line that only a simulation reaches has no test that says what it is for.
      ...['**/*simulation*', '**/simulation/**'],
    ],
    testTimeout: 120_000,
    isolate: false,
    coverage: {
      enabled: true,
      include: [
        `runner/${runner}/**/*.ts`,
        `cluster/${cluster}/**/*.ts`,
        `host/${host}/**/*.ts`,
        ...procedureRules,
      ],
      reportsDirectory: '.cache/coverage',
      reporter: ['text-summary', 'json-summary', 'html'],
      reportOnFailure: true,
      thresholds: { lines: 92, branches: 83 },
    },
  },
});
