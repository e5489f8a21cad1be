// Executes one step to its verdict: one attempt, or repeated attempts as its attributes require.
import { setTimeout as pause } from 'node:timers/promises';
import type { Observation } from '../model/observation.ts';
import type { AttemptReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { isJudgedBeforeCommit } from '../model/transaction.ts';
import { tightestLimit } from './attempt-limit.ts';
import { executeBackground } from './background.ts';
import { OpenTransaction } from './open-transaction.ts';
import { Repetition, type Tried } from './repetition.ts';
import type { Attempt } from './session.ts';
import { emptyObservation } from './shell-session.ts';
import { findSyntaxProblem } from './shell-syntax.ts';
import { withMissingStarts } from './started-programs.ts';
import { shellTextOf } from './step-code.ts';
import type { StepContext, StepExecution } from './step-execution.ts';
import { withoutChecks } from './watch/clean-output.ts';

/** Never rejects because of what the step does. */
export async function executeStep(step: Step, context: StepContext): Promise<StepExecution> {
  const startedAt = performance.now();
  const attempts: AttemptReport[] = [];
  const finish = (tried: Tried): StepExecution => ({
    ...tried,
    attempts,
    durationMs: performance.now() - startedAt,
  });
  const refused = step.language === 'shell' ? await refuse(step) : undefined;
  if (refused !== undefined) {
    const tried = { observation: refused, verdict: await context.judge(step, refused) };
    attempts.push(report(tried, startedAt, startedAt));
    return finish(tried);
  }
  if (step.background !== undefined) return executeBackground(step, context, context.onBackground);
  const isRepeated = step.eventually !== undefined || step.stays !== undefined;
  const repetition = new Repetition(step, startedAt, context.runbookLimit?.endsAt);
  for (;;) {
    const attemptAt = performance.now();
    const mode = isRepeated ? (attempts.length === 0 ? 'repeatable' : 'again') : 'once';
    const attempt = attemptOf(step, mode, repetition.beginBy, context);
    const ran = withoutChecks(await context.session.run(attempt));
    const transaction = findTransaction(step, attempt, ran, context);
    const observation = isRepeated ? ran : await withMissingStarts(step, ran, context);
    const tried = { observation, verdict: await context.judge(step, observation) };
    attempts.push(report(tried, startedAt, attemptAt));
    if (isRepeated) context.onAttempt(attempts.length, tried.verdict);
    const next = repetition.afterAttempt(tried, performance.now());
    if (next.kind === 'over') return { ...finish(next.tried), ...transaction };
    // The signal ends the pause early. The next attempt reports the interruption.
    await pause(next.pauseMs, undefined, context.signal ? { signal: context.signal } : {}).catch(
      () => undefined,
    );
  }
}

/** Such a step reports the exit code 0 only when it waits for its verdict. */
function findTransaction(
  step: Step,
  attempt: Attempt,
  observation: Observation,
  { session }: StepContext,
): Pick<StepExecution, 'transaction'> {
  if (!isJudgedBeforeCommit(step)) return {};
  const { ending } = observation;
  const isOpen = ending.kind === 'completed' && ending.exitCode === 0;
  return { transaction: isOpen ? new OpenTransaction(session, attempt, observation) : 'abandoned' };
}

async function refuse(step: Step): Promise<Observation | undefined> {
  const expectsFailure = step.expectations.some(
    (expectation) => expectation.kind === 'exit-code' && expectation.code === 'failure',
  );
  const problem = await findSyntaxProblem(step.code, expectsFailure);
  if (problem === undefined) return undefined;
  const { reason, line } = problem;
  return emptyObservation({ kind: 'refused', reason, line: step.codeLine + line - 1 });
}

function attemptOf(
  step: Step,
  mode: Attempt['mode'],
  beginBy: number | undefined,
  context: StepContext,
): Attempt {
  const limit = tightestLimit(step, beginBy, context.runbookLimit);
  return {
    code: shellTextOf(step, { awaitsVerdict: isJudgedBeforeCommit(step) }),
    line: step.codeLine,
    mode,
    limitMs: Math.max(0, limit.leftMs),
    endingAtLimit: limit.ending,
    signal: context.signal,
  };
}

function report(tried: Tried, startedAt: number, attemptAt: number): AttemptReport {
  const { outcome, reason } = tried.verdict;
  const { durationMs } = tried.observation;
  const base = { atMs: attemptAt - startedAt, durationMs, outcome };
  return reason === undefined ? base : { ...base, reason };
}
