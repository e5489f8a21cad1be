// `ssh -V` reads no settings and opens no connection.
import { expect, test } from 'vitest';
import { does, runScenario } from './one-scenario.ts';

test.for([
  ['/usr/bin/ssh -V', 'fail'],
  ['timeout 5 /usr/bin/ssh -V', 'fail'],
  ['echo /usr/bin/ssh-keygen ./bin/ssh', 'pass'],
] as const)('a test with `%s` ends with %s', async ([code, outcome]) => {
  const { run, screen } = await runScenario(does(code) + does('echo up >state'), {});
  expect(run.outcome, screen).toBe(outcome);
  expect(screen.includes('your own ssh settings')).toBe(outcome === 'fail');
});
