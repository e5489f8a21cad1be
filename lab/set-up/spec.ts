// What `runbook-lab up` asks of a supervisor.
import type { LabPlan } from '../file/plan.ts';
import type { FileLabRecord } from '../state/labs.ts';

export type FileLabSpec = {
  readonly record: FileLabRecord;
  readonly plan: LabPlan;
  /** By host. */
  readonly layers: Readonly<Record<string, readonly string[]>>;
  /** A file that outlives the lab. */
  readonly notifications: string | undefined;
  /** A folder: the lab only makes a set-up, saves it there, and shuts its hosts down. */
  readonly saveTo?: string;
  /** Such a folder, from which the hosts boot. */
  readonly restoreFrom?: string;
  /** For each script, and each wait. */
  readonly timeoutMs: number;
  readonly keepsFailed: boolean;
};
