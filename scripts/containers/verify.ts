// `npm run verify -- --kubernetes`: the scenarios on Kubernetes, in the cluster that the caller names or in the lab's own.
import { execa } from 'execa';
import { LabError, startKubernetes, whyNoContainers } from '../../lab/index.ts';
import { buildImages, podImages } from './images.ts';

const say = (line: string): void => void process.stderr.write(`verify: ${line}\n`);

/** Returns the runner's exit code, or 3 if there is no cluster. */
export async function verifyOnKubernetes(args: readonly string[]): Promise<number> {
  const command = [
    'runner/bin/runbook',
    'run',
    'content',
    '--tag',
    'kubernetes',
    '--jobs',
    '4',
    ...args,
  ];
  const context = process.env['RUNBOOK_KUBE_CONTEXT'];
  if (context) {
    say(`using the context ${context}; scenarios that need the lab's own cluster are left out`);
    return await run([...command, '--skip-tag', 'kubernetes-lab']);
  }
  const reason = await whyNoContainers();
  if (reason !== undefined) {
    say(`the pages were not run on Kubernetes. The lab cannot make a cluster: ${reason}`);
    say('to use your own, set RUNBOOK_KUBE_CONTEXT: see content/guides/test-on-kubernetes.md');
    return 3;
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
