// Executes a step of a run that nobody leads, and hands it to the run's recorder if there is one.

import type { PlannedPhase } from '../model/plan.ts';
import type { StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { createWalkState } from '../plan/walk/state.ts';
import type { Session } from '../shell/session.ts';
import type { GateVisit } from './gate-visit.ts';
import { LedShell } from './led-shell.ts';
import type { RunState } from './run-state.ts';
import type { StepLimits } from './run-step.ts';
import type { NoShell } from './shells/no-shell.ts';
import type { RanStep } from './step-controller.ts';
import type { StepVisit } from './visit.ts';
import { createProgram } from './walk.ts';

/** A journal says what each step has changed in its shell. */
const watched = new WeakMap<Session | NoShell, LedShell>();

async function watch(run: RunState, { phase }: StepVisit, session: Session | NoShell) {
  const { sessions, values } = run;
  const parts = { phase, sessions, values, checkJobs: () => run.checkJobs() };
  const shell = watched.get(session) ?? (await LedShell.watch(parts, session));
  watched.set(session, shell);
  // Nobody could be told about a new shell, so one that has ended is not replaced.
  return { shell, access: { ...shell.access, inspect: shell.look } };
}

/** Resolves to the reason why the step must be left to a person, if there is one. */
export async function findVeto(
  run: RunState,
  visit: GateVisit,
  session: Session | NoShell,
): Promise<string | undefined> {
  const { admit, gate } = run.context;
  if (admit === undefined) return await gate?.(visit);
  const { access } = await watch(run, visit, session);
  return await admit({ ...access, ...visit });
}

export async function executeRecorded(
  run: RunState,
  visit: StepVisit,
  session: Session | NoShell,
  limits: StepLimits,
): ReturnType<RunState['execute']> {
  const { recorder, keepsOutput } = run.context;
  if (recorder === undefined) return await run.executeVisit(visit, session, limits);
  const { shell, access } = await watch(run, visit, session);
  await shell.look({ probes: !shell.isInspected });
  const execute = () => run.executeVisit(visit, session, { ...limits, keepsOutput: true });
  const ran = await recorder.run({ ...visit, ...access }, () => shell.run(visit.step, {}, execute));
  return keepsOutput ? ran : { ...ran, report: omitOutput(visit.step, ran.report) };
}

/** Writes the answer to a question into the journal, if the run has one. */
export async function recordReply(
  run: RunState,
  visit: StepVisit,
  session: Session | NoShell,
  answered: RanStep,
): Promise<void> {
  const { recorder } = run.context;
  if (recorder === undefined) return;
  const { shell, access } = await watch(run, visit, session);
  await shell.look({ probes: true });
  await recorder.run({ ...visit, ...access }, () =>
    shell.run(visit.step, {}, async () => answered),
  );
}

/** The output of a step that has passed is only for the journal, unless a table has decided by it. */
function omitOutput({ decision }: Step, report: StepReport): StepReport {
  if (report.outcome !== 'pass' || decision !== undefined) return report;
  const { code, stdout, stderr, ...brief } = report;
  const isTelling = report.warnings !== undefined || report.refusal !== undefined;
  return isTelling && stderr !== undefined ? { ...brief, stderr } : brief;
}

/** Teardown is not interrupted by signals, and its steps simply follow each other. */
export function executeTeardown(
  run: RunState,
  phase: PlannedPhase,
  step: Step,
  session: Session | NoShell,
): ReturnType<RunState['execute']> {
  const limits = { signal: undefined };
  if (run.context.recorder === undefined) return run.execute(phase, step, session, limits);
  const visit = {
    phase,
    step,
    file: phase.file,
    elements: phase.elements ?? {},
    rounds: {},
    isRouted: false,
    undoNames: [],
    required: [],
    walk: { program: createProgram(run.plan, phase), state: createWalkState(step.id) },
  };
  return executeRecorded(run, visit, session, limits);
}
