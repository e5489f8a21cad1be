// Drives the state machine of `plan/walk/` through the steps of a phase, and carries out its effects.
import type { Plan, PlannedPhase } from '../model/plan.ts';
import { advanceWalk, type WalkEvent } from '../plan/walk/machine.ts';
import { findPosition, type Position } from '../plan/walk/position.ts';
import { Program } from '../plan/walk/program.ts';
import { type Bindings, createWalkState } from '../plan/walk/state.ts';
import type { RunState } from './run-state.ts';
import type { StepVisit } from './visit.ts';

export interface Executor {
  readonly visit: (visit: StepVisit) => Promise<WalkEvent>;
  /** One entry for each name. */
  readonly read: (names: readonly string[]) => Promise<Bindings>;
  readonly bind: (bindings: Bindings) => Promise<void>;
}

export function createPageProgram(plan: Plan): Program {
  const phase = plan.phases.find(({ kind }) => kind === 'steps');
  return createProgram(plan, phase ?? { kind: 'steps', file: plan.runbook.file, steps: [] });
}

export function createProgram(plan: Plan, { kind, file, steps }: PlannedPhase): Program {
  const declared = (plan.runbook.runbook?.parameters ?? []).map(({ name }) => name);
  const parameters = [...Object.keys(plan.parameters), ...declared];
  const { route, undoneSteps, rollbackFrom } = plan;
  return new Program({
    file,
    steps,
    parameters,
    ...(kind === 'steps' && { route, undoneSteps, rollbackFrom }),
  });
}

export async function walk(run: RunState, phase: PlannedPhase, executor: Executor): Promise<void> {
  const isPage = phase.kind === 'steps';
  const { resume, earlierChanges: earlier = [] } = isPage ? run.context : {};
  const program = resume?.program ?? createProgram(run.plan, phase);
  let state = resume?.state ?? createWalkState(phase.steps[0]?.id, { ...run.alert, earlier });
  if (resume) await executor.bind(resume.bindings);
  let event: WalkEvent = resume?.event ?? { kind: 'start' };
  for (;;) {
    let variables: Bindings = {};
    let next = advanceWalk(program, state, event, variables);
    while ('needs' in next) {
      variables = { ...variables, ...(await executor.read(next.needs)) };
      next = advanceWalk(program, state, event, variables);
    }
    ({ state } = next);
    if (isPage) run.pageWalk = { program, state };
    if (Object.keys(next.bindings).length > 0) await executor.bind(next.bindings);
    run.omissions.push(...next.omissions);
    if (next.halt) run.halt(next.halt);
    const position = findPosition(program, state);
    if (position === undefined) return;
    event = await executor.visit({
      ...placeInPhase(position, phase),
      walk: run.pageWalk && phase.kind === 'teardown' ? run.pageWalk : { program, state },
    });
    if (run.isAbandoned) return;
  }
}

function placeInPhase(position: Position, phase: PlannedPhase): Omit<StepVisit, 'walk'> {
  return {
    ...position,
    elements: { ...phase.elements, ...position.elements },
    phase: { ...phase, file: position.file },
  };
}
