// A person in the place of the page's steps.

import { maskStepReport } from '../../mask/mask-report.ts';
import { shortenChanges } from '../../model/describe-changes.ts';
import type { PlannedPhase } from '../../model/plan.ts';
import type { StepReport } from '../../model/report.ts';
import { judgeRequest } from '../../run/asked-by-hand.ts';
import { reportCheck } from '../../run/audited.ts';
import type { RunState } from '../../run/run-state.ts';
import { NoShell } from '../../run/shells/no-shell.ts';
import { placeOf } from '../../run/shells/open-session.ts';
import { runUnattended } from '../../run/unattended.ts';
import type { Io } from '../../system/io.ts';
import { type Leave, openShell } from './shell.ts';

/** Reports one step, `exercise`, and the audit. */
export async function letPersonAct(
  run: RunState,
  phase: PlannedPhase,
  io: Io,
  writesToStderr: boolean,
): Promise<void> {
  const start = performance.now();
  const { verb, text } = await serveShell(run, phase, io, writesToStderr);
  const durationMs = performance.now() - start;
  const at = { file: phase.file, line: 1 };
  if (verb === 'escalate')
    run.ending = {
      handOver: { kind: 'escalation', reason: text, step: 'exercise', ...at },
      reason: text,
      skipReason: text,
    };
  await io.stderr.write(
    io.signal.aborted
      ? 'Ending the exercise…\n'
      : 'Judging. Checks that wait for a recovery can take minutes…\n',
  );
  // A person declares nothing, and may therefore do whatever a step could declare.
  await run.audit?.recordChanges('everything');
  const changes = run.audit?.changes ?? [];
  const report: StepReport = {
    ...{
      id: 'exercise',
      title: 'Exercise',
      phase: 'steps',
      ...at,
      durationMs,
      assertions: 1,
      mismatches: [],
      attempts: [],
    },
    ...(verb === 'error' ? { outcome: 'error', reason: text } : { outcome: 'pass' }),
    ...(run.hasStoodIn && { byHand: true }),
    ...(run.audit && { changed: shortenChanges(changes) }),
  };
  run.finish(maskStepReport(report, run.values.masker));
  const reason = 'You removed or replaced something that was not the cause';
  if (run.audit)
    reportCheck(
      run,
      { id: 'audit', phase: 'always', start: start + durationMs, reason },
      changes.filter(({ kind }) => kind === 'harm'),
    );
  await run.checkJobs();
}

async function serveShell(
  run: RunState,
  phase: PlannedPhase,
  io: Io,
  writesToStderr: boolean,
): Promise<Leave> {
  const { plan, values, sessions } = run;
  const place = placeOf(plan, phase, values.fixture);
  if (typeof place === 'string') return { verb: 'error', text: place };
  const shell = {
    prefix: place.prefix,
    env: await sessions.provideEnvironment(),
    variables: { ...values.of(phase), TERM: io.env['TERM'] ?? 'dumb' },
    ...{ isTerminal: io.stdin.isTerminal, writesToStderr, signal: io.signal },
  };
  for (;;) {
    const left = await openShell(shell);
    if (left.verb !== 'ask' || io.signal.aborted) return left;
    await io.stderr.write(`${await askColleague(run, left.text)} You are in a new shell.\n`);
  }
}

/** The scenario's section *By hand* acts once, on the same condition as for a page. */
async function askColleague(run: RunState, instruction: string): Promise<string> {
  const { scenario } = run.plan;
  if (!scenario?.standIn.length)
    return 'Nobody answers in this exercise. Fix it with what you have, or use `escalate` and name the cause.';
  if (run.hasStoodIn)
    return 'Your colleague has done their part already. Check whether it has helped.';
  const standIn = { kind: 'stand-in', file: scenario.file, steps: scenario.standIn } as const;
  const shells = {
    page: new NoShell('A person has it'),
    scenario: await run.scenarioShell(standIn),
  };
  if (await judgeRequest({ instruction, asked: scenario.facts.asked ?? [], shells }))
    return 'A colleague can help here, but not with that. Name the host, and the thing on it that they should deal with.';
  run.hasStoodIn = true;
  await run.audit?.recordChanges('everything');
  const hasPassed = await runUnattended(run, standIn, shells.scenario);
  await run.audit?.record();
  return hasPassed
    ? 'A colleague has done it.'
    : 'The scenario could not do it; type `exit` to see why.';
}
