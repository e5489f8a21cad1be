// Collects the shell variables with secrets: those that the page declares or captures, and those of the config.

import { placeholdersOf } from '../model/placeholders.ts';
import type { Runbook } from '../model/runbook.ts';

/** Without duplicates. `others` come from the config and the target. */
export function secretNames(
  runbook: Runbook,
  fixture: Runbook | undefined,
  others: readonly string[],
): readonly string[] {
  const parameters = (runbook.runbook?.parameters ?? [])
    .filter(({ type }) => type === 'secret')
    .map(({ name }) => name);
  const steps = [runbook, fixture]
    .flatMap((page) => page?.sections ?? [])
    .flatMap(({ steps: own }) => own);
  const inRows = steps
    .flatMap(({ decision }) => decision?.rows ?? [])
    .flatMap(({ when }) => (when.kind === 'lines' ? when.lines : []))
    .flatMap(({ pieces }) => pieces.filter((piece) => typeof piece !== 'string'));
  const captures = [
    ...steps.flatMap(({ expectations }) => expectations).flatMap(placeholdersOf),
    ...inRows,
  ].flatMap(({ type, capture }) => (type === 'secret' && capture !== undefined ? [capture] : []));
  const names = new Set([...others, ...parameters, ...captures]);
  for (const { element, list } of steps.flatMap(({ each = [] }) => each))
    if (names.has(list)) names.add(element);
  return [...names];
}
