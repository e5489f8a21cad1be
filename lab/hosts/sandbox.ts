// The sandbox of a lab: the namespaces in which its supervisor runs, and in which its addresses are valid.
import { namespaceOf } from '../system/identity.ts';

/** How to enter the sandbox from outside. It is empty on loopback, where there is none. */
export type SandboxRecord = {
  /** Pid of its first process, as seen from outside. */
  readonly pid?: number;
  /** Its network namespace: a process in it runs inside the sandbox. */
  readonly network?: string;
};

/** Options of unshare for a sandbox that ends with its first process. */
export const sandboxFlags = ['--net', '--mount', '--pid', '--fork', '--kill-child'] as const;

/** Command prefix with which a sandbox ends when the process that has created it is killed. */
export const endingWithParent = ['setpriv', '--pdeathsig', 'KILL'] as const;

/** The sandbox that this supervisor runs in. */
export function ownSandbox(): SandboxRecord {
  return { pid: Number(process.env['SANDBOX_PID']), network: namespaceOf('net') };
}

/** True while any process of the sandbox is alive: its first process ends last. */
export function sandboxExists({ pid, network }: SandboxRecord): boolean {
  return pid !== undefined && namespaceOf('net', pid) === network;
}

/** Command prefix for the network, mounts and pids of a process, and for `more` of its namespaces. */
export function nsenter(pid: number | undefined, more: readonly string[]): readonly string[] {
  return ['nsenter', '--target', String(pid), ...more, '--net', '--mount', '--pid', '--'];
}

/**
 * Options of nsenter for these namespaces of a process. Beside `--user=FILE` they replace `--target`, with which
 * util-linux 2.41 enters them before it has the rights of the user namespace.
 */
export function namespaceFiles(
  pid: number | undefined,
  kinds: readonly ('user' | 'net' | 'uts' | 'mount' | 'pid')[],
): readonly string[] {
  return kinds.map((kind) => `--${kind}=/proc/${pid}/ns/${kind === 'mount' ? 'mnt' : kind}`);
}
