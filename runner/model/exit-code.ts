// The exit codes that a step expects.
import type { Expectation } from './expectation.ts';

export type ExpectedExit = Extract<Expectation, { kind: 'exit-code' }>['code'];

export function expectedExitOf(step: {
  readonly expectations: readonly Expectation[];
}): ExpectedExit {
  return step.expectations.find((each) => each.kind === 'exit-code')?.code ?? 0;
}

/** Returns the codes that `exit=` names by their numbers. */
export function listExitCodes(expected: ExpectedExit): readonly number[] {
  return typeof expected === 'string' ? [] : [expected].flat();
}
