// Follows a row of a decision.
import { describeWhen } from '../model/decision.ts';
import { stepKey, type Transition } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { popCall, pushCall } from './calls.ts';
import type { Draft } from './draft.ts';
import { describeFutility } from './futility.ts';
import { breakLoop, isInside } from './loops.ts';
import type { Finding } from './state.ts';

/** -1 if the step no longer has the row. */
export function findRow({ decision }: Step, finding: Pick<Finding, 'when' | 'action'>): number {
  return (decision?.rows ?? []).findIndex(
    (row) => describeWhen(row) === finding.when && row.title === finding.action,
  );
}

export function findTransition(
  { program, file, step }: Draft,
  row: number,
): Transition | undefined {
  return program.source.route?.ways[stepKey(file, step)]?.[row];
}

/** `finding`: the last one of the current step. */
export function followFinding(draft: Draft, finding: Finding): void {
  const { step, frame } = draft;
  const row = findRow(step, finding);
  const transition = findTransition(draft, row) ?? { kind: 'next' };
  const reason = describeFinding(step, finding);
  if (transition.kind === 'next') draft.goToNext();
  else if (transition.kind === 'jump') jump(draft, transition.step, reason);
  else if (transition.kind === 'return') {
    // A page that has taken its changes back has not done its job.
    if (step.decision?.rows[row]?.undoes && frame.kind !== 'remedy')
      stopAndPass(draft, 'escalation', finding.action);
    else skipTo(draft, undefined, reason);
  } else if (transition.course === undefined) stopAndPass(draft, 'escalation', finding.action);
  else {
    const inVain =
      transition.kind === 'remedy'
        ? describeFutility(draft.state, step, frame.findings)
        : undefined;
    const problem = inVain ?? pushCall(draft, transition.kind, transition.course);
    if (problem !== undefined) stopAndPass(draft, 'fail', problem);
  }
}

/** After the last step of a procedure. After a remedy, the walk stays at the deciding step, which runs again. */
export function returnToCaller(draft: Draft): void {
  const { kind } = draft.frame;
  popCall(draft);
  const finding = draft.state.stack.at(-1)?.findings.at(-1);
  if (finding === undefined) return;
  if (draft.state.isStopped) draft.goToNext();
  else if (kind === 'stop') stopAndPass(draft, 'escalation', finding.action);
  else if (kind === 'leave') jump(draft, undefined, describeFinding(draft.step, finding));
}

export function stopAndPass(draft: Draft, kind: 'fail' | 'escalation', reason: string): void {
  draft.stop(kind, reason);
  draft.goToNext();
}

function describeFinding({ id }: Step, { action }: Finding): string {
  return `\`${id}\` led to “${action}”`;
}

/** Leaves the procedures of this page until one has the step. Without a step, until the page is done. */
function jump(draft: Draft, target: string | undefined, reason: string): void {
  for (;;) {
    const { frame } = draft;
    skipTo(draft, target, reason);
    if (frame.step !== null || frame.isLinked || frame.kind === 'main' || frame.kind === 'stop')
      return;
    popCall(draft);
  }
}

/** Within the current procedure; to its end if it does not have the step. */
function skipTo(draft: Draft, target: string | undefined, reason: string): void {
  const { frame, program } = draft;
  const { file, steps, places } = program.getBody(frame);
  const to = places.get(target ?? '') ?? steps.length;
  const isChosen = ({ each = [] }: Step): boolean =>
    each.every(({ list, only }) => only === undefined || draft.read(list) === only);
  const passed = steps.slice(program.findIndex(frame) + 1, to).filter(isChosen);
  for (const loop of frame.loops.toReversed())
    if (!isInside(steps[to], frame.loops)) breakLoop(draft, loop, reason, target !== undefined);
  // The diagnosis after a remedy shows whether its other steps were needed.
  if (passed.length > 0 && frame.kind !== 'remedy')
    draft.omissions.push({ file, steps: passed.map(({ id }) => id), reason });
  draft.goTo(steps[to]?.id);
}
