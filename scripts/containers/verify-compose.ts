// The last part of `npm run verify -- --kubernetes`. Compose has no scenario, so its test stands in for one.
import { execa } from 'execa';

const say = (line: string): void => void process.stderr.write(`verify: ${line}\n`);

/** Undefined if Compose is to be tested. `context`: the cluster that the caller has named. */
export function whyNoCompose(args: readonly string[], context?: string): string | undefined {
  if (context) return 'RUNBOOK_KUBE_CONTEXT is set';
  const names = args.map((word) => word.split('=')[0]);
  const narrowing = ['--skip-tag', '--step', '--failed', '--shard', '--help', '-h'];
  const option = narrowing.find((name) => names.includes(name));
  return option && `\`${option}\` was given`;
}

/** Returns the exit code. */
export async function verifyCompose(args: readonly string[], namesPaths: boolean): Promise<number> {
  const reason = namesPaths
    ? 'a path was given'
    : whyNoCompose(args, process.env['RUNBOOK_KUBE_CONTEXT']);
  if (reason !== undefined) {
    say(`Compose is left out, because ${reason}; \`npm run test:full -- compose\` starts it`);
    return 0;
  }
  say('starting Compose');
  // Standard output holds the runner's report, which a program may be reading.
  const run = execa({ reject: false, preferLocal: true, stdio: ['inherit', 2, 2] });
  const { failed } = await run('vitest', ['run', 'test/containers/compose.process.test.ts']);
  say(`Compose ${failed ? 'failed' : 'passed'}`);
  return failed ? 1 : 0;
}
