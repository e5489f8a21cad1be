export type ErrorKind = 'refused' | 'put back' | 'usage' | 'unsupported' | 'could-not';

/** An expected error. */
export class ChangesError extends Error {
  readonly kind: ErrorKind;
  readonly hint: string | undefined;

  constructor(kind: ErrorKind, message: string, hint?: string) {
    super(message);
    this.kind = kind;
    this.hint = hint;
  }
}

/** For `catch`, where one host must not stop the others. */
export function keepExpected(error: unknown): ChangesError {
  if (error instanceof ChangesError) return error;
  throw error;
}
