// Finds variables that nothing sets, which are often misspelled.
import type { Runbook } from '../../../model/runbook.ts';
import { codeSpan, listReadersSteps, type Violation } from '../rule.ts';
import { findOuterNames } from '../shell/outer-names.ts';

/** `supplied`: the variables of the config, of fixtures, and of the pages that this one is linked with. */
export function* findUnsetVariables(
  runbook: Runbook,
  lines: readonly string[],
  supplied: ReadonlySet<string>,
): Iterable<Violation> {
  const steps = listReadersSteps(runbook);
  if (steps.length === 0) return;
  const { byStep, hasLoader } = findOuterNames(runbook);
  for (const step of hasLoader ? [] : steps) {
    for (const [name, at] of byStep.get(step) ?? []) {
      if (supplied.has(name)) continue;
      yield {
        code: 'check/unset-variable',
        span: codeSpan(lines, step, at),
        message: `Unexpected variable \`${name}\`, expected one that a parameter, a step or the config sets`,
        hint: `declare it under \`parameters:\`, or write \`\${${name}:-}\` if it may be empty`,
      };
    }
  }
}
