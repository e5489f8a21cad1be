// Takes a step by hand in a run without a person: with a given answer, with the scenario's stand-in, or not at all.
import type { PlannedPhase } from '../model/plan.ts';
import { isQuestion, type Reply } from '../model/question.ts';
import { isChange } from '../model/step-class.ts';
import { usedNames } from '../model/used-names.ts';
import type { Session } from '../shell/session.ts';
import { describeUnanswered, findReply } from './answers.ts';
import { judgeRequest, readInstruction, readPhrases } from './asked-by-hand.ts';
import { recordReply } from './recorded.ts';
import type { RunState } from './run-state.ts';
import { withSettledRow } from './settled-row.ts';
import { NoShell } from './shells/no-shell.ts';
import { reportReply } from './step-report.ts';
import type { StepEnd } from './stop-rule.ts';
import type { StepVisit } from './visit.ts';

type Shell = Session | NoShell;

interface Means {
  /** Reads variables of the page's shell. The trace keeps them, so that a new wording of the step can be filled in. */
  readonly read: (names: readonly string[]) => Promise<unknown>;
  readonly runUnattended: (run: RunState, phase: PlannedPhase, shell: Shell) => Promise<boolean>;
}

const passed: StepEnd = { hasPassed: true, goesOn: true, isShellLost: false };
const stopped: StepEnd = { hasPassed: false, goesOn: false, isShellLost: false };

export async function takeByHand(
  run: RunState,
  visit: StepVisit,
  page: Shell,
  means: Means,
): Promise<StepEnd & Partial<Reply>> {
  const { phase, step } = visit;
  const reply = await findReply(run, visit);
  if (typeof reply === 'string') {
    run.finish(run.notRun(phase, step, 'error', run.values.masker.mask(reply)), visit);
    return stopped;
  }
  // No answer makes a person's change. In a test, the stand-in does.
  if (reply !== undefined && !isChange(step)) return await takeReply(run, visit, page, reply);
  const isAnswered = reply !== undefined || !isQuestion(step);
  if (run.plan.scenario?.standIn.length && !run.hasStoodIn && isAnswered)
    return await standIn(run, visit, page, means, reply);
  const reason = describeUnanswered(visit, run.plan);
  run.tracer?.noteManualStep(phase.file, step, undefined);
  if (run.tracer !== undefined) await means.read(usedNames(step));
  run.handOver('by-hand', reason, visit);
  run.finish(run.notRun(phase, step, 'skip', reason), visit);
  return stopped;
}

async function takeReply(
  run: RunState,
  visit: StepVisit,
  page: Shell,
  reply: Reply,
): Promise<StepEnd & Reply> {
  const { phase, step } = visit;
  run.values.take(phase, reply.captured);
  if (!(page instanceof NoShell)) page.export(reply.captured);
  run.tracer?.noteReply(phase.file, step, reply);
  const answered = { ...reply, report: reportReply(phase, step, reply), isShellLost: false };
  const settled = withSettledRow(visit, answered);
  await recordReply(run, visit, page, settled);
  const { report, row } = settled;
  run.finish(report, visit);
  return { ...passed, row, captured: reply.captured };
}

/** The scenario's section *By hand* does what the person would, if the page has asked for that. */
async function standIn(
  run: RunState,
  visit: StepVisit,
  page: Shell,
  means: Means,
  reply: Reply | undefined,
): Promise<StepEnd & Partial<Reply>> {
  const { phase, step } = visit;
  const { file = '', standIn: steps = [], facts } = run.plan.scenario ?? {};
  run.hasStoodIn = true;
  const own = { kind: 'stand-in', file, steps } as const;
  const shells = { page, scenario: await run.scenarioShell(own) };
  const asked = facts?.asked ?? [];
  const wrong = await judgeRequest({ instruction: step.code, asked, shells });
  if (wrong !== undefined) {
    run.finish(
      { ...run.notRun(phase, step, 'error', wrong.reason), outcome: wrong.outcome },
      visit,
    );
    return stopped;
  }
  if (reply === undefined)
    run.tracer?.noteManualStep(phase.file, step, await readPhrases(asked, shells.scenario));
  if (run.tracer !== undefined) await means.read(usedNames(step));
  run.standInBriefing = {
    instruction: await readInstruction(step.code, page),
    diagnoses: run.diagnoses,
  };
  await run.audit?.recordChanges();
  const hasPassed = await run.intervene(undefined, () =>
    means.runUnattended(run, own, shells.scenario),
  );
  await run.audit?.record();
  if (hasPassed && reply !== undefined) return await takeReply(run, visit, page, reply);
  const { reason: _, ...done } = run.notRun(phase, step, 'skip', '');
  const skipped = run.notRun(phase, step, 'skip', 'The stand-in of the scenario did not pass');
  run.finish(hasPassed ? { ...done, outcome: 'pass', byHand: true } : skipped, visit);
  return hasPassed ? passed : stopped;
}
