import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

// Each file is in one project. Tests with the tag `full` are exhaustive: they run in `npm run test:full` only, each with a
// counterpart that every change must pass.

/** Each takes several seconds, so `npm test` leaves them to `npm run check`. */
const slowUnitTests = [
  'test/cluster/node/simulation.test.ts',
  'test/cluster/replication/{simulation,simulation-moves}.test.ts',
  'test/cluster/swim/simulation-{anything,faults}.test.ts',
  'test/ops/load/{open-loop,write-once}.test.ts',
  'test/promises/secrets/false-alarms.test.ts',
  'test/replay/tables.test.ts',
  'test/repo/{needs,openapi,package,rooms}.test.ts',
  'test/runner/authoring/update/properties.test.ts',
  'test/runner/judge/{jq,properties}.test.ts',
  'test/runner/page/parse/{any-input,damaged-pages}.test.ts',
  'test/scripts/test-commands.test.ts',
];
/** These join `npm test` by name, so that its time does not grow by itself. They need no more than `npm start` does. */
const quickProcessTests = [
  'test/content/one-scenario.process.test.ts',
  'test/runner/cli/{false-green,live-policy,run-command}.process.test.ts',
  'test/runner/incident/guide/guide-transcript.process.test.ts',
  'test/runner/servers/mcp/decisions.process.test.ts',
  'test/cluster/node/failover.process.test.ts',
];
/**
 * Each gets a new worker. The time to start a program grows with the worker's memory, and these files either start
 * thousands of programs or take much memory.
 */
const inOwnWorker = [
  'test/{promises,site,scripts,package}/**/*.process.test.ts',
  'test/runner/shell/*.process.test.ts',
];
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
  'test/scripts/verify.process.test.ts',
  'test/ops/{doctor/causes,sequences/machines}.process.test.ts',
  'test/content/{false-alarms,healthy-cluster,machines}.process.test.ts',
];
/** The runner uses the whole machine for them, so nothing runs beside. They come early: they find the most. */
const runbooks = 'test/content/runbooks.process.test.ts';
/** One test for each scenario that `npm run test:full` hands them. */
const scenarios = 'test/scenarios/*.process.test.ts';

/** Node reads the sources itself, as it does for the programs. No test mocks a module. */
const experimental = { viteModuleRunner: false, nodeLoader: false };

/** Tests with processes of their own. Deadlines, not expectations: a busy machine may be ten times slower than a quiet one. */
const ofProcesses = {
  globalSetup: ['test/support/bundle-runner.ts'],
  setupFiles: ['test/support/own-surroundings.ts'],
  experimental,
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
          ...ofProcesses,
          name: 'quick',
          include: ['test/**/!(*.process).test.ts', ...quickProcessTests],
          exclude: slowUnitTests,
          sequence: { groupOrder: 0 },
          // Modules are loaded once for each worker, and not for each file.
          isolate: false,
          maxWorkers: 2,
        },
      },
      {
        extends: true,
        test: {
          name: 'unit',
          include: slowUnitTests,
          experimental,
          testTimeout: 120_000,
          sequence: { groupOrder: 0 },
          isolate: false,
          maxWorkers: 2,
        },
      },
      {
        extends: true,
        test: {
          ...ofProcesses,
          name: 'isolated',
          include: inOwnWorker,
          exclude: onMachines,
          sequence: { groupOrder: 2 },
          maxWorkers: 4,
        },
      },
      {
        extends: true,
        test: {
          ...ofProcesses,
          name: 'process',
          include: ['test/**/*.process.test.ts'],
          exclude: [
            ...quickProcessTests,
            ...inOwnWorker,
            ...onMachines,
            proofs,
            containers,
            runbooks,
            scenarios,
          ],
          sequence: { groupOrder: 2 },
          isolate: false,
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
