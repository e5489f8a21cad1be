// The Teardown of a linked page runs once for each use of that page, newest first, with the values of that use.
import type { PlannedPhase } from '../model/plan.ts';
import type { RunState } from './run-state.ts';

/** Any other phase runs once. */
export async function forEachUse(
  state: RunState,
  phase: PlannedPhase,
  run: (phase: PlannedPhase) => Promise<void>,
): Promise<void> {
  const { plan, values, reports, context } = state;
  if (phase.kind !== 'teardown' || phase.file === plan.runbook.file) return run(phase);
  const hasRun = reports.some(({ file, outcome }) => file === phase.file && outcome !== 'skip');
  if (!hasRun && context.resume === undefined) return;
  const uses = (state.pageWalk?.state.pageUses ?? []).filter(({ file }) => file === phase.file);
  const varying = (plan.route?.pages[phase.file]?.parameters ?? []).filter(
    (name) => new Set(uses.map((use) => use.values[name])).size > 1,
  );
  for (const use of uses.toReversed()) {
    const before = Object.keys(use.values).map((name) => [name, values.recall(phase, name)]);
    values.bind(phase, use.values);
    await run({
      ...phase,
      elements: Object.fromEntries(varying.map((name) => [name, use.values[name] ?? ''])),
    });
    values.bind(phase, Object.fromEntries(before));
  }
}
