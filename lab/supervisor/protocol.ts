// What a command and a supervisor tell each other. During the start, these are lines of JSON on the supervisor's stdin
// and stdout; afterwards, HTTP on its control socket.
import type { LabRecord } from '../state/record.ts';
import type { ProcessIdentity } from '../system/identity.ts';

/** What a program asks of its supervisor. It adds its own fields. */
export type LabSpec<R extends LabRecord> = { readonly record: R };

/** The first line from the command. */
export type Order<Spec> = {
  readonly spec: Spec;
  /** A process with which the lab ends. */
  readonly owner?: ProcessIdentity | undefined;
  /** A folder outside the lab's own that root in its sandbox may change. */
  readonly writable?: string | undefined;
};

/** The second line. If stdin ends before it, the command is gone, and the lab ends. */
export const release = 'release';

/** An expected error, on its way to a command. The program defines the kinds; `usage` is the caller's mistake. */
export type Problem = {
  readonly kind: string;
  readonly message: string;
  readonly details: readonly string[];
  readonly hint?: string | undefined;
};

export type Outcome<Value> = { readonly value: Value } | { readonly problem: Problem };

/** `stays`: whether the lab goes on without the command. */
export type StartOutcome<Ready> = Outcome<Ready> & { readonly stays: boolean };

export type StartEvent<Ready> = { readonly stage: string } | StartOutcome<Ready>;
