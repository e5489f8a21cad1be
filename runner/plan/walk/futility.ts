// Recognizes a remedy that does not help, and finds the row that the page has for this case.
import type { Step } from '../../model/runbook.ts';
import { createFinding, isSameFinding, remediesMax, type Walk } from './finding.ts';
import type { Bindings, RowFinding, WalkState } from './state.ts';

/** Returns the findings that equal the last one. A new finding is progress, so the count begins again there. */
export function listRepeats(findings: readonly RowFinding[]): readonly RowFinding[] {
  const lastNew = findings.findLastIndex(
    (one, at) => findings.findIndex((other) => isSameFinding(one, other)) === at,
  );
  return findings.slice(lastNew).filter((one) => isSameFinding(one, findings.at(-1)));
}

/**
 * Returns how often a remedy may run for the same finding without a new one in between. One that only waits or looks is no repair,
 * and always gets its second try.
 */
function countTries({ changedAt }: WalkState, step: Step, repeats: readonly RowFinding[]): number {
  const hasChanged = changedAt > (repeats[0]?.at ?? changedAt);
  return step.decision?.isTriedOnce && hasChanged ? 1 : 2;
}

/** Says why the remedy of the last finding is not tried again. Returns undefined while it may run. */
export function describeFutility(
  state: WalkState,
  step: Step,
  findings: readonly RowFinding[],
): string | undefined {
  const repeats = listRepeats(findings);
  const tries = countTries(state, step, repeats);
  const last = findings.at(-1);
  const isInVain = repeats.length > tries;
  if (last === undefined || (!isInVain && findings.length <= remediesMax)) return undefined;
  const count = tries === 1 ? 'one try' : `${tries} tries`;
  const after = isInVain ? `${count} of “${last.action}”` : `${remediesMax} remedies`;
  return `The page does not fix this: after ${after}, \`${step.id}\` still reports ${last.when}`;
}

/** Returns the row to follow. `still the same` takes the place of a matching row whose remedy has had its tries. */
export function settleRow(
  walk: Walk,
  step: Step,
  matched: { readonly row?: number | undefined; readonly captured?: Bindings | undefined },
): number | undefined {
  const { state } = walk;
  const rows = step.decision?.rows ?? [];
  const row = rows[matched.row ?? -1];
  const fallback = rows.findIndex(({ when }) => when.kind === 'same');
  if (row?.action !== 'remedy' || fallback < 0 || state.suspended) return matched.row;
  const found = createFinding(walk, row, matched.captured ?? {}, state.clock);
  const findings = [...(state.stack.at(-1)?.findings ?? []), found];
  return describeFutility(state, step, findings) === undefined ? matched.row : fallback;
}
