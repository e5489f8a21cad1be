// Runs the steps of a phase without a person: until one does not pass, or a person is needed.

import type { RunbookLimit } from '../execute/attempt-limit.ts';
import { readVariables } from '../execute/kept-variables.ts';
import type { Session } from '../execute/session.ts';
import { maskValues } from '../mask/mask-report.ts';
import type { PlannedPhase } from '../model/plan.ts';
import { judgeRequest } from './asked-by-hand.ts';
import { NoShell } from './no-shell.ts';
import type { RunState } from './run-state.ts';
import { type StepEnd, StopRule } from './stop-rule.ts';
import { type Visit, type Visited, walk } from './walk.ts';

export async function runUnattended(
  run: RunState,
  phase: PlannedPhase,
  session: Session | NoShell,
): Promise<boolean> {
  const limitMs = run.plan.timeoutMs;
  const isPage = phase.kind === 'steps';
  const limit = isPage ? { endsAt: performance.now() + limitMs, limitMs } : undefined;
  const rule = new StopRule(run.plan, run.context.keepGoing === true && isPage, run.doubted);
  let isStopped = false;
  const visit = async (visited: Visit): Promise<Visited> => {
    const { step } = visited;
    // A background step that has failed since it was ready is a check that does not hold.
    for (const job of rule.isAtStake(step) ? await run.checkJobs() : [])
      rule.note(job, { hasHeld: false, goesOn: false, isShellLost: false });
    const reason = (isPage ? run.ending?.skipReason : undefined) ?? rule.reasonToSkip(step);
    if (reason !== undefined) {
      run.finish(run.notRun(visited.phase, step, 'skip', reason), visited);
      return { isStopped: true };
    }
    const { row, captured, ...end } = await take(run, visited, session, limit);
    rule.note(step, end);
    if (!end.hasHeld) run.doubted ??= step;
    isStopped ||= !end.goesOn;
    return { isStopped, row, ...(captured && { captured }) };
  };
  await walk(run.plan, phase, {
    visit,
    async read(names) {
      const read = session instanceof NoShell ? [] : await readVariables(names, session);
      return new Map([...read].map(([name, { value }]) => [name, value]));
    },
    async set(values) {
      run.values.take(phase, values);
      if (!(session instanceof NoShell)) session.export(values);
    },
    halt: (halt) => run.halt(halt),
  });
  run.heldBack ??= rule.heldBack;
  return !isStopped;
}

const held: StepEnd = { hasHeld: true, goesOn: true, isShellLost: false };
const stopped: StepEnd = { hasHeld: false, goesOn: false, isShellLost: false };

async function take(
  run: RunState,
  visit: Visit,
  session: Session | NoShell,
  limit: RunbookLimit | undefined,
): Promise<StepEnd & Pick<Visited, 'row' | 'captured'>> {
  const { phase, step } = visit;
  if (step.skipReason !== undefined) {
    run.finish(run.notRun(phase, step, 'skip', step.skipReason), visit);
    return held;
  }
  if (step.isByHand) return takeByHand(run, visit, session);
  const shown = { ...visit, elements: maskValues(visit.elements, run.values.masker) };
  const refusal = phase.kind === 'steps' ? await run.context.gate?.(shown) : undefined;
  if (refusal !== undefined) {
    run.handOver('consent', refusal, visit);
    run.finish(run.notRun(phase, step, 'skip', refusal), visit);
    return stopped;
  }
  const limits = { signal: run.context.signal, runbookLimit: limit };
  const { report, ...end } = await run.execute(phase, step, session, limits);
  run.finish(report, visit);
  return end;
}

/** In a scenario, its section *By hand* does what the person would, if the page has asked for that. */
async function takeByHand(run: RunState, visit: Visit, page: Session | NoShell): Promise<StepEnd> {
  const { phase, step } = visit;
  const { scenario } = run.plan;
  if (scenario === undefined || scenario.standIn.length === 0 || run.hasStoodIn) {
    const reason = `Step \`${step.id}\` must be done by hand`;
    run.handOver('by-hand', reason, visit);
    run.finish(run.notRun(phase, step, 'skip', reason), visit);
    return stopped;
  }
  run.hasStoodIn = true;
  const standIn = { kind: 'stand-in', file: scenario.file, steps: scenario.standIn } as const;
  const shells = { page, scenario: await run.scenarioShell(standIn) };
  const wrong = await judgeRequest({
    instruction: step.code,
    asked: scenario.facts.asked ?? [],
    shells,
  });
  if (wrong !== undefined) {
    run.finish(
      { ...run.notRun(phase, step, 'error', wrong.reason), outcome: wrong.outcome },
      visit,
    );
    return stopped;
  }
  const hasPassed = await runUnattended(run, standIn, shells.scenario);
  const { reason: _, ...done } = run.notRun(phase, step, 'skip', '');
  const skipped = run.notRun(phase, step, 'skip', 'The stand-in of the scenario did not pass');
  run.finish(hasPassed ? { ...done, outcome: 'pass', byHand: true } : skipped, visit);
  return hasPassed ? held : stopped;
}
