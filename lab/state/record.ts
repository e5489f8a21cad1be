// What every lab has in its folder: the record that commands read, and the supervisor's files.
import { join } from 'node:path';
import type { Isolation } from '../hosts/kind.ts';
import type { SandboxRecord } from '../hosts/sandbox.ts';
import { identifyProcess, namespaceOf, type ProcessIdentity } from '../system/identity.ts';

/** A program adds its own fields. Times are Unix milliseconds. */
export type LabRecord = {
  readonly name: string;
  /** `idle`: its work has ended, and its hosts wait for the next. */
  readonly phase: 'starting' | 'running' | 'idle';
  /** The lab exists as long as this process: first the command that starts it, then the supervisor's reaper. */
  readonly supervisor: ProcessIdentity;
  /** The pid namespace in which that pid is valid. */
  readonly pidView: string;
  readonly isolation: Isolation;
  /** Tells the lab from a later one with the same name. */
  readonly createdAt: number;
  /** When the supervisor ends the lab. */
  readonly endsAt: number;
  readonly sandbox: SandboxRecord;
};

export type StoredLab<R extends LabRecord> = { readonly record: R; readonly folder: string };

/** The record of a lab that this process is about to start. */
export function draftRecord(name: string, isolation: Isolation, ttlMs: number): LabRecord {
  const supervisor = identifyProcess(process.pid);
  if (supervisor === undefined) throw new Error('this process cannot see itself');
  const createdAt = Date.now();
  return {
    name,
    phase: 'starting',
    supervisor,
    pidView: namespaceOf('pid'),
    isolation,
    createdAt,
    endsAt: createdAt + ttlMs,
    sandbox: {},
  };
}

export function supervisorFiles(folder: string) {
  return {
    socket: join(folder, 'control.sock'),
    log: join(folder, 'supervisor.log'),
    /** Mounted on `/etc/hosts` in the sandbox. */
    hosts: join(folder, 'hosts'),
  } as const;
}
