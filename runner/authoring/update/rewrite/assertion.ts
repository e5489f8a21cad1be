// Determines which parts of a line must not be removed.
import type { Placeholder } from '../../../model/expectation.ts';

/** Whether the part captures or compares a variable, or has a condition. Such parts must not get lost. */
export function isAssertion(piece: string | Placeholder): boolean {
  if (typeof piece === 'string') return false;
  return piece.capture !== undefined || piece.condition !== undefined || piece.equals !== undefined;
}
