import type { Step } from '../../../model/runbook.ts';
import { classOf } from '../../../model/step-class.ts';
import { onlyReads } from './only-reads.ts';

/** Returns false if the page says that the step only reads, or if its commands plainly do. */
export function mayChange(step: Step): boolean {
  const stepClass = classOf(step);
  return stepClass === 'unclassed' ? !onlyReads(step) : stepClass !== 'read-only';
}
