// `runbook-lab kubernetes`: runs one command beside a Kubernetes cluster that ends with it.
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { startKubernetes } from '../containers/kubernetes.ts';
import { whyNoContainers } from '../containers/programs.ts';
import { LabError } from '../system/error.ts';
import { loadExeca } from '../system/run.ts';

export type KubernetesOptions = { readonly hosts: number; readonly images?: string };

/** Returns the exit code of the command. */
export async function runWithKubernetes(
  command: readonly string[],
  { hosts, images }: KubernetesOptions,
): Promise<number> {
  if (images !== undefined) requireArchives(images);
  const obstacle = await whyNoContainers();
  if (obstacle !== undefined)
    throw new LabError('machine-failed', `Kubernetes cannot start here: ${obstacle}`, [
      'To use a test cluster of your own, name its context in RUNBOOK_KUBE_CONTEXT.',
    ]);

  const { enterNetwork, env, stop } = await startKubernetes(
    { hosts, images: images && resolve(images) },
    (stage) => process.stderr.write(`runbook-lab: ${stage}\n`),
  );
  // On a terminal, Ctrl-C reaches the command too, which needs the cluster for its teardown.
  if (process.stdin.isTTY) process.on('SIGINT', () => undefined);
  try {
    const execa = await loadExeca();
    const [program = '', ...args] = [...enterNetwork, ...command];
    const { exitCode } = await execa(program, args, { env, stdio: 'inherit', reject: false });
    return exitCode ?? 3;
  } finally {
    await stop();
  }
}

function requireArchives(folder: string): void {
  const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true;
  if (isFolder && readdirSync(folder).some((name) => name.endsWith('.tar'))) return;
  throw new LabError('usage', `\`${folder}\` is not a folder with a file that ends in \`.tar\``, [
    'Write one with: docker save --output FOLDER/app.tar IMAGE',
  ]);
}
