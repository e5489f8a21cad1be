// Runs the steps of a phase that a person or an assistant leads.
import type { PlannedPhase } from '../model/plan.ts';
import type { StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import type { RunState } from './run-state.ts';
import type { RanStep, RunStepOptions, StepController, StepTurn } from './step-controller.ts';
import { type Visit, type Visited, walk } from './walk.ts';

interface LedSteps extends Pick<StepTurn, 'inspect' | 'mask'> {
  readonly run: (phase: PlannedPhase, step: Step, options: RunStepOptions) => Promise<RanStep>;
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
  let stopReason: string | undefined;
  const visit = async (visited: Visit): Promise<Visited> => {
    const skip = (reason: string): StepReport => steps.skip(visited.phase, visited.step, reason);
    let ran: RanStep | undefined;
    const run = async (options: RunStepOptions = {}): Promise<RanStep> => {
      ran =
        notExecuted(visited.step, skip) ?? (await steps.run(visited.phase, visited.step, options));
      return ran;
    };
    if (phase.kind === 'steps') stopReason ??= state.ending?.skipReason;
    const decision =
      stopReason === undefined
        ? await lead({ ...visited, inspect: steps.inspect, mask: steps.mask, run })
        : undefined;
    if (decision?.kind === 'stop') stopReason = decision.reason;
    const reason = decision?.kind === 'skip' ? decision.reason : (stopReason ?? 'Not run');
    state.finish(ran?.report ?? skip(reason), visited);
    const row = decision?.kind === 'go-on' ? (decision.row ?? ran?.row) : undefined;
    const captured = { ...ran?.captured, ...(decision?.kind === 'go-on' && decision.captured) };
    return { isStopped: stopReason !== undefined, row, captured };
  };
  await walk(state.plan, phase, {
    visit,
    async read(names) {
      const { values } =
        names.length === 0 ? { values: new Map() } : await steps.inspect({ keepsLoss: true });
      return new Map([...values].filter(([name]) => names.includes(name)));
    },
    async set(variables) {
      if (Object.keys(variables).length > 0) await steps.inspect({ variables, keepsLoss: true });
    },
    halt: (halt) => state.halt(halt),
  });
}

function notExecuted(step: Step, skip: (reason: string) => StepReport): RanStep | undefined {
  const nothing = { captured: {}, isShellLost: false };
  if (step.skipReason !== undefined) return { report: skip(step.skipReason), ...nothing };
  if (step.isByHand !== true) return undefined;
  const { reason: _, ...done } = skip('');
  return { report: { ...done, outcome: 'pass', byHand: true }, ...nothing };
}
