// The last part of `npm run verify -- --kubernetes`. Compose has no scenario, so its test stands in for one.
import { execa } from 'execa';

/** Returns the exit code. Options and a named context concern the scenarios, so these then run alone. */
export async function verifyCompose(hasOptions: boolean): Promise<number> {
  if (hasOptions || process.env['RUNBOOK_KUBE_CONTEXT']) {
    process.stderr.write('verify: Compose is left out; `npm run test:full -- compose` starts it\n');
    return 0;
  }
  process.stderr.write('verify: starting Compose\n');
  const run = execa({ reject: false, preferLocal: true, stdio: 'inherit' });
  const { failed } = await run('vitest', ['run', 'test/containers/compose.process.test.ts']);
  return failed ? 1 : 0;
}
