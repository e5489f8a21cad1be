// The error for a condition about which Prometheus could say nothing.
import { ChangesError } from '../model/error.ts';

export class Unmeasured extends ChangesError {
  /** It continues "because". */
  readonly reason: string;
  /** Whether asking again would give the same answer. */
  readonly isLasting: boolean;

  constructor(reason: string, hint: string, isLasting = false) {
    super('could-not', `The condition was not measured, because ${reason}`, hint);
    this.reason = reason;
    this.isLasting = isLasting;
  }
}
