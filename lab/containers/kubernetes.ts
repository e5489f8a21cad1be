// A Kubernetes cluster of real programs in a sandbox: one kubelet for each host, Services, DNS and local volumes.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as shlex from 'shlex';
import { type Sandbox, startSandbox } from './sandbox.ts';

export type KubernetesLab = Pick<Sandbox, 'enterNetwork' | 'stop'> & {
  /** For `kubectl` and fixtures. `RUNBOOK_KUBE_LAB` is a program that takes the commands of `kubernetes.sh`. */
  readonly env: Readonly<Record<string, string>>;
};

/** `images`: a folder of image archives, `*.tar`, that every host gets besides BusyBox. */
export async function startKubernetes(
  { hosts, images }: { readonly hosts: number; readonly images?: string | undefined },
  onStage: (stage: string) => void,
): Promise<KubernetesLab> {
  const { folder, programs, enter, enterNetwork, run, stop } = await startSandbox(
    images === undefined ? [] : [['ro', '/images', images]],
    onStage,
  );
  const script = ['bash', '/opt/lab/kubernetes.sh'];
  onStage(`starting Kubernetes with ${hosts} hosts`);
  await run([...script, 'up', `${hosts}`]).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  const control = join(folder, 'control');
  writeFileSync(control, `#!/bin/sh\nexec ${shlex.join([...enter, ...script])} "$@"\n`, {
    mode: 0o700,
  });
  const env = {
    PATH: `${programs}:${process.env['PATH']}`,
    KUBECONFIG: join(folder, 'kubeconfig'),
    KUBECACHEDIR: join(folder, 'kubectl-cache'),
    RUNBOOK_KUBE_CONTEXT: 'lab',
    RUNBOOK_KUBE_BUSYBOX: 'localhost/busybox:lab',
    RUNBOOK_KUBE_LAB: control,
  };
  return { enterNetwork, env, stop };
}
