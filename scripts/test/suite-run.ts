// What a stage of tests or checks is told about the run that it belongs to.
import type { OnResult } from './count.ts';

/** `quick` is `npm test`. */
export type Size = 'quick' | 'check' | 'full';

export interface SuiteRun {
  readonly size: Size;
  readonly seed: number;
  readonly log: string;
  readonly onResult: OnResult;
  readonly env?: Readonly<Record<string, string>>;
}
