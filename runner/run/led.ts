// Runs the steps of a phase that a person or an assistant leads.

import type { PlannedPhase } from '../model/plan.ts';
import { isQuestion } from '../model/question.ts';
import type { StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { listLostNames } from '../plan/walk/lost-values.ts';
import type { WalkEvent } from '../plan/walk/machine.ts';
import { listCaptures } from '../plan/walk/program.ts';
import type { Bindings } from '../plan/walk/state.ts';
import { listStaleNames, reliesOnLoad } from './lost-load.ts';
import type { RunState } from './run-state.ts';
import { withSettledRow } from './settled-row.ts';
import type { RanStep, RunStepOptions, ShellAccess, StepController } from './step-controller.ts';
import { reportReply } from './step-report.ts';
import type { StepVisit } from './visit.ts';
import { walk } from './walk.ts';

interface LedSteps {
  readonly access: ShellAccess;
  readonly bind: (bindings: Bindings) => Promise<void>;
  readonly run: (visit: StepVisit, options: RunStepOptions) => Promise<RanStep>;
  readonly runTyped: (phase: PlannedPhase, step: Step, signal: AbortSignal) => Promise<RanStep>;
  /** Returns the report of a step that does not run. */
  readonly skip: (phase: PlannedPhase, step: Step, reason: string) => StepReport;
}

/** For a step that ran several times in one turn, the last result is reported. */
export async function runControlled(
  state: RunState,
  phase: PlannedPhase,
  lead: StepController,
  steps: LedSteps,
): Promise<void> {
  const { access } = steps;
  let stopReason: string | undefined;
  const openShell = (at: PlannedPhase) => ({
    ...access,
    runTyped: (step: Step, signal: AbortSignal) => steps.runTyped(at, step, signal),
  });
  const visit = async (visited: StepVisit): Promise<WalkEvent> => {
    const skip = (reason: string): StepReport => steps.skip(visited.phase, visited.step, reason);
    let ran: RanStep | undefined;
    let before: Bindings = {};
    let isRolledBack: boolean | undefined;
    let replaced: Bindings | undefined;
    const run = async (options: RunStepOptions = {}): Promise<RanStep> => {
      before = await access.read(visited.undoNames);
      replaced ??= await access.read(listCaptures(visited.step));
      const taken = isQuestion(visited.step)
        ? await answer(visited, options, steps)
        : (notExecuted(visited.step, skip) ?? (await steps.run(visited, options)));
      ran = withSettledRow(visited, taken);
      // An earlier try in this turn may have taken effect.
      isRolledBack = isRolledBack !== false && ran.report.rolledBack === true;
      return ran;
    };
    if (phase.kind === 'steps') stopReason ??= state.ending?.skipReason;
    const decision =
      stopReason === undefined
        ? await lead({
            ...visited,
            ...openShell(visited.phase),
            isRolledBack: () => isRolledBack === true,
            run,
          })
        : undefined;
    if (decision?.kind === 'go-back') return { kind: 'seek', to: decision.to };
    if (decision?.kind === 'stop') stopReason = decision.reason;
    const reason = decision?.kind === 'skip' ? decision.reason : (stopReason ?? 'Not run');
    const chosen = decision?.kind === 'go-on' ? decision : undefined;
    if (chosen?.request !== 'retry') state.finish(ran?.report ?? skip(reason), visited);
    const outcome = ran?.report.outcome ?? 'skip';
    const after = await access.read(visited.undoNames);
    const failedTry = ran && outcome !== 'pass' && { before, after, isShellLost: ran.isShellLost };
    const indirect = access.listIndirect(visited.step, visited.undoNames);
    const lostNames = failedTry ? listLostNames(visited.step, { ...failedTry, indirect }) : [];
    const isUnloaded = ran?.isShellLost === true && reliesOnLoad(visited.step);
    const staleNames = isUnloaded
      ? listStaleNames(visited.step, { ...after, ...(await access.read(access.listExported())) })
      : [];
    return {
      kind: 'result',
      outcome: outcome === 'error' ? 'fail' : outcome,
      request: stopReason === undefined ? chosen?.request : 'stop',
      offersUndo: true,
      row: chosen && (chosen.row ?? ran?.row),
      captured: { ...ran?.captured, ...chosen?.captured },
      replaced: replaced ?? {},
      noAnswer: ran?.noAnswer,
      refusal: ran?.refusal,
      isRolledBack,
      undoValues: after,
      lostNames: [...new Set([...lostNames, ...staleNames])],
      caveat: isUnloaded ? 'unloaded' : undefined,
    };
  };
  await walk(state, phase, {
    visit,
    read: access.read,
    async bind(bindings) {
      await steps.bind(bindings);
      // After the lead has stopped, its record must keep the values of the step where it did.
      if (stopReason === undefined || state.ending) state.context.onBind?.(bindings);
    },
  });
  const { pageWalk, context } = state;
  if (phase.kind !== 'steps' || pageWalk === undefined) return;
  await context.afterSteps?.({
    ...openShell(phase),
    phase,
    file: phase.file,
    walk: pageWalk,
    elements: {},
  });
}

async function answer(
  { phase, step }: StepVisit,
  { reply }: RunStepOptions,
  { access: { inspect } }: LedSteps,
): Promise<RanStep> {
  if (reply === undefined) throw new Error(`The question \`${step.id}\` has got no answer`);
  await inspect({ variables: reply.captured, keepsLoss: true });
  return { ...reply, report: reportReply(phase, step, reply), isShellLost: false };
}

function notExecuted(step: Step, skip: (reason: string) => StepReport): RanStep | undefined {
  const nothing = { captured: {}, isShellLost: false };
  if (step.skipReason !== undefined) return { report: skip(step.skipReason), ...nothing };
  if (step.isByHand !== true) return undefined;
  const { reason: _, ...done } = skip('');
  return { report: { ...done, outcome: 'pass', byHand: true }, ...nothing };
}
