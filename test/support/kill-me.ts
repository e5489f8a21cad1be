// A runner that a test kills: runs the given steps in a page of its own, on a fixture if a prefix is given.

import { currentEnvironment } from './current-environment.ts';
import { sketchPlan } from './plan-literals.ts';
import { runBare } from './run-bare.ts';

const plan = sketchPlan({
  setup: ['true'],
  steps: process.argv.slice(2),
  fixtureTeardown: ['true'],
});
const options = {
  env: currentEnvironment(),
  signal: new AbortController().signal,
  environment: {},
};
for await (const event of runBare([{ ...plan, passEnv: ['KILL_TEST_MARK'] }], options)) {
  if (event.kind === 'run-finished') process.exitCode = event.report.outcome === 'pass' ? 0 : 1;
}
