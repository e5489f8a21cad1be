// Expected errors of the lab. The caller chooses a hint by the code, because it knows its own options.

export type LabErrorCode =
  | 'usage'
  | 'fault-failed'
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

  constructor(code: LabErrorCode, message: string, details: readonly string[] = []) {
    super(message);
    this.name = 'LabError';
    this.code = code;
    this.details = details;
  }
}

export function lastLines(text: string): readonly string[] {
  return text.trim().split('\n').slice(-12);
}
