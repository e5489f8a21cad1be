// Judges today's pages against a record: which of its runs still stand, and what only a new run can prove. Pure.
import type { Plan } from '../model/plan.ts';
import type { Trace } from '../model/trace.ts';
import { digestChecks, digestFrame, digestScenario, digestUndo } from './digests.ts';
import { type Doubt, firstLine, proofs } from './doubt.ts';
import { type Locate, listEditedPages } from './edited-pages.ts';
import { isRecordedPass, nameRecordedRun, type RecordedRun } from './format.ts';
import { type ReplayedStep, replayTrace } from './replay.ts';
import { judgeUntraced } from './untraced.ts';

export interface JudgedRun {
  readonly plan: Plan;
  readonly recorded?: RecordedRun | undefined;
  /** Whether something that the run has depended on is different now. */
  readonly isEdited: boolean;
  /** The steps that it would execute, as far as that is known. */
  readonly path: readonly ReplayedStep[];
  /** Empty if the recorded verdict holds for today's pages. */
  readonly doubts: readonly Doubt[];
}

/** A doubt that no run has ended, with the plans whose new run would end it. */
export interface OpenDoubt extends Doubt {
  readonly plans: readonly Plan[];
  /** The run has to prove its undos. */
  readonly isOfUndo?: true;
}

export interface Judgment {
  readonly runs: readonly JudgedRun[];
  readonly open: readonly OpenDoubt[];
}

export function judgeRecord(
  plans: readonly Plan[],
  record: readonly RecordedRun[],
  locate: Locate,
): Judgment {
  const byName = new Map(record.map((run) => [nameRecordedRun(run), run]));
  const runs = plans.map((plan) => {
    const scenario = plan.scenario && { file: locate(plan.scenario.file) };
    const name = nameRecordedRun({ file: locate(plan.runbook.file), scenario });
    return judgeRun(plan, byName.get(name), locate);
  });
  const given = new Set(record.flatMap(listExecuted));
  const judged = new Set(runs.flatMap((run) => listJudged(run, locate)));
  // Output that suits an edit in one scenario does not make up for output that contradicts it in another.
  const isEnded = ({ proof = '', contradiction }: Doubt): boolean =>
    given.has(proof) || (contradiction === undefined && judged.has(proof));
  const open = [
    ...groupDoubts(
      runs.flatMap(({ plan, doubts }) => doubts.map((doubt) => ({ ...doubt, plans: [plan] }))),
    ),
    ...listEditedUndos(runs, locate),
  ];
  return { runs, open: open.filter((doubt) => !isEnded(doubt)) };
}

function judgeRun(plan: Plan, recorded: RecordedRun | undefined, locate: Locate): JudgedRun {
  const own = { file: (plan.scenario ?? plan.runbook).file, span: firstLine };
  if (recorded === undefined || !isRecordedPass(recorded)) {
    const message = recorded ? 'Its recorded run did not pass' : 'The record has no run of it';
    return { plan, recorded, isEdited: true, path: [], doubts: [{ ...own, message }] };
  }
  const { trace, end, file } = recorded;
  if (trace === undefined) return { plan, recorded, ...judgeUntraced(plan, recorded, locate) };
  const judgesHandOver = end === 'handed-over';
  const { path, doubts } = replayTrace({ plan, trace, judgesHandOver, locate });
  const around: Doubt[] = [];
  if (trace.scenario !== digestScenario(plan))
    around.push({ ...own, message: 'The scenario has changed' });
  const frame = digestFrame(
    plan,
    path.map((each) => each.file),
  );
  if (doubts.length === 0 && trace.frame !== frame) {
    const message = 'The parameters, the time limit or the Teardown of the page have changed';
    around.push({
      file: plan.runbook.file,
      span: firstLine,
      message,
      proof: proofs.frame(file, frame),
    });
  }
  const isEdited =
    around.length + doubts.length > 0 ||
    listEditedPages(plan, recorded, locate).size > 0 ||
    path.some(({ step, visit }) => visit?.checks !== digestChecks(step));
  // The output of an earlier scenario says nothing against the page in today's.
  const kept =
    around.length === 0 ? doubts : doubts.map((doubt) => ({ ...doubt, contradiction: undefined }));
  return { plan, recorded, isEdited, path, doubts: [...around, ...kept] };
}

/** Returns what a run has proved by executing it, whatever has become of the rest of its path. */
function listExecuted({ file, trace }: RecordedRun): readonly string[] {
  if (trace === undefined) return [];
  return [
    proofs.frame(file, trace.frame),
    ...trace.visits.map((visit) => proofs.visit(visit.file, visit.command, visit.checks)),
    ...listOrders(trace),
    ...(trace.undos ?? []).map((undo) => proofs.undo(undo.file, undo.digest)),
  ];
}

function listOrders({ visits }: Trace): readonly string[] {
  const commands = ['', ...visits.map(({ command }) => command), ''];
  return commands.slice(1).map((command, at) => proofs.order(commands[at] ?? '', command));
}

/** Returns the steps whose checks have held for the recorded output. */
function listJudged({ path }: JudgedRun, locate: Locate): readonly string[] {
  const judged = path.filter(({ visit, isCertain }) => visit !== undefined && isCertain);
  return judged.map(({ file, step }) => proofs.step(locate(file), step));
}

/** Doubts that one run can end become one. Those that recorded output backs stay apart from the others. */
function groupDoubts(doubts: readonly OpenDoubt[]): readonly OpenDoubt[] {
  const groups = Map.groupBy(doubts, (doubt) =>
    doubt.proof === undefined ? doubt : `${doubt.proof} ${doubt.contradiction !== undefined}`,
  );
  return [...groups.values()].flatMap(([first, ...others]) =>
    first
      ? { ...first, plans: [...new Set([first, ...others].flatMap(({ plans }) => plans))] }
      : [],
  );
}

/** Not every scenario can undo its changes, so those that have proved the undo before are preferred. */
function listEditedUndos(runs: readonly JudgedRun[], locate: Locate): readonly OpenDoubt[] {
  const doubts = runs.flatMap(({ plan, recorded, path }) =>
    path.flatMap(({ file, step, visit }) => {
      const digest = digestUndo(step);
      if (!plan.scenario || !step.undo || !visit || !digest || visit.undo === digest) return [];
      const hasProved = recorded?.trace?.undos?.some((undo) => undo.digest === visit.undo) === true;
      const message = `The undo of \`${step.id}\` has not been proved as it is now`;
      const place = { file, span: step.undo.span, step: step.undo.id };
      const proof = proofs.undo(locate(file), digest);
      return [{ ...place, message, proof, plans: [plan], isOfUndo: true as const, hasProved }];
    }),
  );
  const provable = new Set(doubts.filter(({ hasProved }) => hasProved).map(({ proof }) => proof));
  return groupDoubts(doubts.filter(({ hasProved, proof }) => hasProved || !provable.has(proof)));
}
