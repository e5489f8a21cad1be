// What the three kinds of host have in common. The supervisor and the store ask only through this interface.
import type { GroupOwner } from '../machines/control-groups.ts';
import type { SandboxRecord } from './sandbox.ts';

export type Isolation = 'machine' | 'namespace' | 'loopback';

export interface HostKind {
  /** Whether every host has a network and pids of its own, in a sandbox that commands have to enter. */
  readonly isIsolated: boolean;
  /**
   * Prepares the sandbox, and returns the command prefix that creates it for the supervisor. `writable`: a folder
   * outside the lab's own that root in the sandbox may change.
   */
  prepareSandbox(folder: string, writable: string | undefined): readonly string[];
  /** Command prefix that enters the sandbox, and can be followed by variables. Entering would lose the directory. */
  enter(sandbox: SandboxRecord, directory: string): readonly string[];
  /** Removes what the hosts leave outside the lab's folder after the supervisor has ended. */
  removeRemains(folder: string, owner: GroupOwner): void;
}
