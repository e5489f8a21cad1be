// `npm run verify -- --kubernetes`: the scenarios on Kubernetes, in the cluster that the caller names or in the lab's own.
import { execa } from 'execa';
import { LabError, startKubernetes } from '../../lab/index.ts';
import { buildImages, podImages } from './images.ts';

const say = (line: string): void => void process.stderr.write(`verify: ${line}\n`);

/** Returns the runner's exit code, or 3 if there is no cluster. */
export async function verifyOnKubernetes(
  args: readonly string[],
  context: string | undefined,
  verb: 'run' | 'vacuity',
): Promise<number> {
  const command = ['runner/bin/runbook', verb, '--tag', 'kubernetes', '--jobs', '4', ...args];
  if (context) {
    say(`using the context ${context}`);
    return await run(command);
  }
  try {
    await (await buildImages('pods', say)).stop();
    const { enterNetwork, env, stop } = await startKubernetes({ hosts: 4, images: podImages }, say);
    return await run([...enterNetwork, ...command], env).finally(stop);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    say([error.message, ...error.details].join('\n  '));
    return 3;
  }
}

async function run([program = '', ...args]: readonly string[], env = {}): Promise<number> {
  // On a terminal, Ctrl-C reaches the runner too, which needs the cluster for its teardown.
  if (process.stdin.isTTY) process.on('SIGINT', () => undefined);
  return (await execa(program, args, { env, stdio: 'inherit', reject: false })).exitCode ?? 3;
}
