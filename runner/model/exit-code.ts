// The exit codes that a step expects, and those with which well-known programs answer a question.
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

const answeringPrograms: readonly (readonly [RegExp, readonly number[]])[] = [
  // For example: `zgrep -c ERROR app.log.gz`, `journalctl --grep timeout`.
  [/(?:^|[\s|;&('"]|bin\/|--)(?:[efpz]?grep|rg|pidof|diff|cmp|which|command -v)\s/, [1]],
  // For example: `ssh db-a test -e lock`, `runbook-doctor nginx`.
  [/(?:^|[|;&(]\s*|\b(?:sudo|ssh \S+) )(?:test|\[\[?) |\bdoctor(?:\s|$)/, [1]],
  [/\bsystemctl\b.*\s(?:is-[a-z-]+|status)\b/, [1, 2, 3, 4]],
  [/\bgetent\s/, [2]],
];

/** Returns the exit codes with which a program in this shell code says "no", as `grep` does with 1. */
export function listAnsweringCodes(code: string): readonly number[] {
  return answeringPrograms.flatMap(([program, codes]) => (program.test(code) ? codes : []));
}
