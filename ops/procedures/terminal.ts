// The operator's machine, as the frame of a procedure uses it: this process, its terminal and its signals.
import { hostname } from 'node:os';
import { recordHosts } from '../../host/index.ts';
import { interruptible } from '../cli/interruption.ts';
import { print } from '../cli/output.ts';
import { identifyProcess } from '../cli/process-identity.ts';
import { waitUntil } from '../cli/wait.ts';
import type { Connection, ConnectOptions } from '../client/connection.ts';
import { listNodes } from '../client/maintenance/nodes.ts';
import {
  type DuringOption,
  isHolderRunning,
  nameMachine,
  readMarks,
  writeMark,
} from '../client/maintenance/store.ts';
import { reachRecorders } from '../client/recorder.ts';
import type { Terminal } from './frame.ts';
import type { Marks } from './lock.ts';

/** The options that every procedure has. */
export type WorkOptions = ConnectOptions & DuringOption & { readonly dryRun?: boolean };

const verifyIntervalMs = 500;

export function nameOperator(): string {
  const { SUDO_USER, USER, LOGNAME } = process.env;
  return `${SUDO_USER || USER || LOGNAME || `uid-${process.getuid?.()}`}@${hostname()}`;
}

export function openTerminal(connection: Connection): Terminal {
  return createTerminal(
    {
      read: (nodes) => readMarks(connection, nodes),
      write: (reading, mark) => writeMark(connection, reading, mark),
    },
    () => recordCluster(connection),
  );
}

/** For marks that are not reached through a connection to the cluster. */
export function createTerminal(
  store: Pick<Marks, 'read' | 'write'>,
  record: Terminal['record'],
): Terminal {
  const { pid } = process;
  return {
    marks: {
      ...store,
      operator: nameOperator(),
      process: { machine: nameMachine(), pid, started: identifyProcess(pid)?.started ?? '' },
      isRunning: isHolderRunning,
      now: Date.now,
    },
    print,
    note,
    waitUntil: (condition, timeoutMs) =>
      waitUntil(condition, { timeoutMs, intervalMs: verifyIntervalMs }),
    interruptible,
    record,
  };
}

export function note(line: string): void {
  process.stderr.write(`note: ${line}\n`);
}

/** Saves a new baseline. Otherwise, `changes list` would offer to revert the work in the next incident. */
export async function recordCluster(connection: Connection): Promise<void> {
  if (connection.statefulSet) return;
  const { failure } = await recordHosts(
    reachRecorders(await listNodes(connection), connection.environment),
  );
  if (failure) note(`not recorded: ${failure.message}`);
}
