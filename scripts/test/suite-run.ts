// What a stage of tests or checks is told about the run that it belongs to.
import type { OnResult } from './count.ts';

export interface SuiteRun {
  readonly isFull: boolean;
  readonly seed: number;
  readonly log: string;
  readonly onResult: OnResult;
  readonly env?: Readonly<Record<string, string>>;
}
