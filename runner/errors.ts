// Classes for expected errors, and the message for unexpected ones.

/** An expected error. `cli.ts` prints it as one line with a hint, without a stack. */
export class UserError extends Error {
  /** One suggested action. */
  readonly hint: string | undefined;

  constructor(message: string, hint?: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'UserError';
    this.hint = hint;
  }
}

/** The options leave nothing to run. That is neither a success nor necessarily a usage error: exit code 3. */
export class NothingToDo extends UserError {
  constructor(message: string, hint?: string) {
    super(message, hint);
    this.name = 'NothingToDo';
  }
}

/** Compares names instead of classes, because the two bundled files each have their own copy of the classes. */
export function isUserError(error: unknown): error is UserError {
  return error instanceof Error && ['UserError', 'NothingToDo'].includes(error.name);
}

export function isNothingToDo(error: unknown): error is NothingToDo {
  return error instanceof Error && error.name === 'NothingToDo';
}

/** A full disk, a file that cannot be written: the system's own words for a message. */
export class HostTrouble extends Error {
  /** `what` could not be done, such as *Cannot write `x.json`*. */
  constructor(what: string, cause: unknown) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const reason = /^[A-Z]+: ([^,]+)/.exec(message)?.[1] ?? message;
    super(`${what}: ${reason}${code === undefined ? '' : ` (${code})`}`, { cause });
    this.name = 'HostTrouble';
  }
}

/** The host prevents the runner from working. Neither a bug nor a usage error: exit code 3. */
export function isHostTrouble(error: unknown): error is Error {
  return (
    error instanceof Error && ['HostTrouble', 'NoTemporaryFolder', 'NoJq'].includes(error.name)
  );
}

/** The message for an unexpected error, with everything that is needed to report the bug. */
export function describeBug(error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return `${text}\nthis is a bug in runbook: please report it with the lines above\n`;
}
