import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

// Statements about functions, then statements about real processes. Tests with the tag `full` are exhaustive: they run in
// `npm run test:full` only, each with a counterpart that every change must pass.
/** Clusters under load and faults: beside others they would prove that the machine is too small. */
const proofs = 'test/ops/proof/*.process.test.ts';
/** Kubernetes and Compose, which also need the machine to themselves. */
const containers = 'test/containers/*.process.test.ts';
/**
 * They keep a dozen nodes busy for minutes. Linux shares the processors between sessions, and each machine has some, so
 * a test beside them that only computes gets a tenth of a core.
 */
const onMachines = [
  'test/{host,examples,lab}/*.process.test.ts',
  'test/package/engram.process.test.ts',
  'test/ops/{doctor/causes,sequences/machines}.process.test.ts',
  'test/content/{false-alarms,healthy-cluster,machines}.process.test.ts',
];
/** The runner uses the whole machine for them, so nothing runs beside. They come early: they find the most. */
const runbooks = 'test/content/{runbooks,one-scenario,first-scenarios}.process.test.ts';
/** One test for each scenario that `npm run test:full` hands them. */
const scenarios = 'test/scenarios/*.process.test.ts';

/** Tests with processes of their own. Deadlines, not expectations: a busy machine may be ten times slower than a quiet one. */
const ofProcesses = {
  globalSetup: ['test/support/bundle-runner.ts'],
  setupFiles: ['test/support/own-temporary-folder.ts'],
  // As for the unit tests, Node reads the sources itself.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 30_000 } },
};

export default defineConfig({
  test: {
    setupFiles: ['test/support/seeded-properties.ts'],
    tags: [
      { name: 'full', description: 'exhaustive, so in `npm run test:full` only' },
      {
        name: 'stress',
        description: 'a huge input or a timeout, too slow to repeat for every mutant',
      },
    ],
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['test/**/*.test.ts'],
          exclude: ['test/**/*.process.test.ts', 'test/**/*.e2e.ts'],
          testTimeout: 60_000,
          sequence: { groupOrder: 0 },
          // Modules are loaded once a worker instead of once a file.
          isolate: false,
          // Node reads the sources itself, as it does for the programs. No test mocks a module.
          experimental: { viteModuleRunner: false, nodeLoader: false },
          maxWorkers: 2,
        },
      },
      {
        extends: true,
        test: {
          ...ofProcesses,
          name: 'process',
          include: ['test/**/*.process.test.ts'],
          exclude: [...onMachines, proofs, containers, runbooks, scenarios],
          sequence: { groupOrder: 2 },
          // Most of them wait most of the time.
          maxWorkers: 4,
        },
      },
      {
        extends: true,
        test: {
          ...ofProcesses,
          name: 'machines',
          include: onMachines,
          sequence: { groupOrder: 3 },
          maxWorkers: 2,
        },
      },
      {
        extends: true,
        test: {
          ...ofProcesses,
          name: 'proof',
          include: [proofs, containers],
          sequence: { groupOrder: 4 },
          maxWorkers: 1,
        },
      },
      {
        extends: true,
        test: {
          name: 'runbooks',
          include: [runbooks],
          sequence: { groupOrder: 1 },
          maxWorkers: 1,
        },
      },
      {
        extends: true,
        test: {
          name: 'scenarios',
          include: [scenarios],
          sequence: { groupOrder: 5 },
          // Only against a runner that hangs: every step and every page has a time limit of its own.
          testTimeout: 90 * 60_000,
          hookTimeout: 90 * 60_000,
          // Namespaces and loopback clusters mostly wait.
          maxConcurrency:
            availableParallelism() *
            (/^(?:scenarios|interruptions)$/.test(`${process.env['TEST_PART']}`) ? 2 : 3),
        },
      },
    ],
  },
});
