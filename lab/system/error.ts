// Expected errors of the lab. The caller chooses a hint by the code, because it knows its own options.

export type LabErrorCode =
  | 'usage'
  | 'fault-failed'
  | 'home-failed'
  | 'host-failed'
  | 'private-files'
  | 'supervisor-failed'
  | 'image-failed'
  | 'machine-failed'
  | 'filter-missing'
  | 'filter-refused'
  | 'relay-failed'
  | 'monitoring-missing'
  | 'monitoring-failed';

export class LabError extends Error {
  readonly code: LabErrorCode;
  /** Printed as they are, such as the end of a log. */
  readonly details: readonly string[];
  /** A cure that needs none of the caller's options. */
  readonly hint: string | undefined;

  constructor(code: LabErrorCode, message: string, details: readonly string[] = [], hint?: string) {
    super(message);
    this.name = 'LabError';
    this.code = code;
    this.details = details;
    this.hint = hint;
  }
}

export function lastLines(text: string): readonly string[] {
  return text.trim().split('\n').slice(-12);
}
