// Ends a guided run: last screen, last journal entry and exit code.

import type { Plan } from '../../model/plan.ts';
import type { RunbookReport, StepReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { isChange } from '../../model/step-class.ts';
import { type Outcome, worstOutcome } from '../../model/verdict.ts';
import { splitUndoRuns } from '../../present/changes.ts';
import type { EarlyEnd, StepPlace } from '../../present/journal-entry.ts';
import { type Standing, standingsOf } from '../../present/standing.ts';
import { nameOf } from '../../present/step-place.ts';
import { count } from '../../report/format-time.ts';
import { describeOmission } from '../../report/reservations.ts';
import { safeLine } from '../../report/safe-lines.ts';
import { createPageProgram } from '../../session/checkpoint-reader.ts';
import type { GuideRequest } from '../../session/guide-request.ts';
import type { JournalWriter } from '../../session/journal-file.ts';
import { restoreChanges } from '../../session/restore-changes.ts';
import { stepsToUndo } from '../../session/rollback.ts';
import { wrapText } from '../../session/wrap-text.ts';
import { exitCodes } from '../../system/exit-code.ts';
import type { GuideSession } from './session.ts';

export interface GuideEnd {
  readonly plan: Plan;
  readonly session: GuideSession;
  readonly report: RunbookReport;
  readonly journal: JournalWriter;
  /** The page's text after its last step, or about handing over. */
  readonly epilogue: readonly string[];
  readonly early: EarlyEnd | undefined;
}

/** Resolves to the exit code. */
export async function finishGuide(request: GuideRequest, end: GuideEnd): Promise<number> {
  const { session, report, journal } = end;
  const early = end.early && { early: end.early };
  const isGone = request.io.signal.aborted;
  const broken = report.steps.find(isBrokenFixture);
  if (session.leftAt !== undefined || isGone) {
    journal.write({ kind: 'ended', how: isGone ? 'interrupted' : 'quit', ...early });
    journal.close();
    await tellHowToResume(request, session.leftAt, journal.path);
    await tellHowToRollBack(request, end);
    return exitCodes.interrupted;
  }
  journal.write({
    kind: 'ended',
    how: broken === undefined ? 'completed' : 'interrupted',
    ...early,
  });
  journal.close();
  if (broken !== undefined) {
    await request.terminal.print(
      'The fixture could not be brought up; no step of the page was run.\n',
    );
    return exitCodes.error;
  }
  const epilogue = end.epilogue.length === 0 ? [] : [...end.epilogue, ''];
  const own = report.steps.filter(({ phase }) => !phase.startsWith('fixture-'));
  const places = own.map(({ id, file, each }) => ({
    step: id,
    ...(file !== report.file && { page: file }),
    ...(each && { each }),
  }));
  const results = resultsOf(places, journal);
  const leftOut = (report.leftOut ?? []).flatMap((each) =>
    wrapText(`Left out: ${describeOmission(each)}`, request.terminal.columns),
  );
  const lines = [...epilogue, ...summary(results, request, end.early), ...leftOut];
  await request.terminal.print(`${lines.join('\n')}\n`);
  await tellHowToRollBack(request, end);
  if (end.early) return end.early.kind === 'fail' ? exitCodes.fail : exitCodes.handOver;
  const around = report.steps.filter((step) => !own.includes(step) && step.outcome !== 'pass');
  const main = end.plan.phases.flatMap(({ kind, steps }) => (kind === 'steps' ? steps : []));
  const hasRun = [...main, ...own.filter(({ phase }) => phase === 'steps')].some(({ id }) =>
    hasVerdict(results, id),
  );
  const code = exitCodeOf([...results, ...around], hasRun);
  return code === exitCodes.pass && session.hasRefused ? exitCodes.handOver : code;
}

/** For a journal whose process was killed after the last step, but before the final entry. */
export async function endJournal(
  request: GuideRequest,
  journal: JournalWriter,
  steps: readonly Step[],
): Promise<number> {
  journal.write({ kind: 'ended', how: 'completed' });
  journal.close();
  const results = resultsOf(
    steps.map(({ id }) => ({ step: id })),
    journal,
  );
  const first = 'Every step of the page was run or skipped: there is nothing to resume.';
  await request.terminal.print(`${[first, ...summary(results, request)].join('\n')}\n`);
  return exitCodeOf(
    results,
    steps.some(({ id }) => hasVerdict(results, id)),
  );
}

interface Result {
  readonly id: string;
  /** With its page and round. Default: `id`. */
  readonly name?: string;
  readonly outcome: Outcome;
  readonly reason?: string | undefined;
}

/** From the whole journal, whichever process ran the step. An undo has only its own results. */
function resultsOf(places: readonly StepPlace[], journal: JournalWriter): readonly Result[] {
  const { forward, undoing } = splitUndoRuns(journal.entries);
  const standings = standingsOf(undoing.at(-1) === journal.entries.at(-1) ? undoing : forward);
  const known = [...standings.values()].map(({ place }) => place);
  const isRepeated = ({ step, page, each }: StepPlace): boolean =>
    each === undefined && known.some((one) => one.step === step && one.page === page && one.each);
  const all = [...places.filter((place) => !isRepeated(place)), ...known];
  return [...new Map(all.map((place) => [nameOf(place), place.step]))].map(([name, id]) => {
    const { outcome = 'skip', reason, excuse }: Partial<Standing> = standings.get(name) ?? {};
    if (outcome !== 'unknown') return { id, name, outcome, reason };
    if (excuse !== undefined) return { id, name, outcome: 'skip' };
    return { id, name, outcome: 'error', reason: 'It was started, but its result is unknown' };
  });
}

function hasVerdict(results: readonly Result[], step: string): boolean {
  return results.some(({ id, outcome }) => id === step && outcome !== 'skip');
}

async function tellHowToRollBack(
  request: GuideRequest,
  { plan, journal }: GuideEnd,
): Promise<void> {
  const { runbook, options, terminal } = request;
  if (options.fixture === true || options.rollback === true || options.undo) return;
  const program = createPageProgram(plan);
  const open = restoreChanges(plan, program, journal.entries);
  if (open.some((change) => program.findChange(change)?.undo)) {
    const undoing = resumeCommand(
      { ...request, options: { ...options, undo: true } },
      journal.path,
    );
    await terminal.print(`\nTo undo the changes, newest first:\n\n    ${undoing}\n`);
  }
  const begun = [...standingsOf(journal.entries).values()].flatMap(({ place, begunAt }) =>
    place.page === undefined && begunAt.length > 0 ? [place.step] : [],
  );
  const hasChanged = runbook.sections
    .flatMap(({ steps }) => steps)
    .some((step) => isChange(step) && begun.includes(step.id));
  if (!hasChanged || stepsToUndo(runbook).length === 0) return;
  const command = `${resumeCommand(request, journal.path)} --rollback`;
  await terminal.print(`\nTo undo the changes with the section Rollback:\n\n    ${command}\n`);
}

function resumeCommand({ runbook, options }: GuideRequest, journal: string): string {
  const place = options.target === undefined ? '' : ` --target ${options.target}`;
  const file = options.journal === undefined ? '' : ` --journal ${journal}`;
  const part = options.rollback === true ? ' --rollback' : '';
  return `runbook guide ${runbook.file}${place}${file} --${options.undo ? 'undo' : 'resume'}${part}`;
}

function isBrokenFixture({ phase, outcome }: StepReport): boolean {
  return phase === 'fixture-setup' && (outcome === 'fail' || outcome === 'error');
}

async function tellHowToResume(
  request: GuideRequest,
  step: string | undefined,
  journal: string,
): Promise<void> {
  const { runbook, options, terminal } = request;
  const where = step === undefined ? 'before the first step' : `at step \`${step}\``;
  const say = (text: string): readonly string[] => wrapText(text, terminal.columns);
  if (options.fixture === true) {
    const text = `Quit ${where}. The fixture was removed, so the next practice run starts from the beginning.`;
    await terminal.print(`\n${say(text).join('\n')}\n`);
    return;
  }
  const hasTeardown = runbook.sections.some(
    ({ role, steps }) => role === 'teardown' && steps.length > 0,
  );
  const teardown = hasTeardown ? ' Teardown has not run.' : '';
  const lines = [
    '',
    ...say(`Quit ${where}. Completed steps are not undone.${teardown} To continue:`),
    '',
    `    ${resumeCommand(request, journal)}`,
  ];
  await terminal.print(`${lines.join('\n')}\n`);
}

function summary(
  own: readonly Result[],
  { terminal, options }: GuideRequest,
  early?: EarlyEnd,
): readonly string[] {
  const of = (wanted: StepReport['outcome'], words: string): readonly string[] => {
    const size = own.filter((step) => step.outcome === wanted).length;
    return size === 0 ? [] : [`${size} ${words}`];
  };
  const parts = [
    ...of('pass', 'passed'),
    ...of('fail', 'failed'),
    ...of('error', 'could not be judged'),
    ...of('skip', 'skipped'),
  ];
  const bad = own
    .filter((step) => step.outcome === 'fail' || step.outcome === 'error')
    .map(({ id, name = id, outcome, reason = outcome }) => safeLine(`• ${name}: ${reason}`));
  const steps = `${count(own.length, 'step')}, ${parts.join(', ')}.`;
  const what = early?.kind === 'fail' ? 'The run ends' : 'Stop here and hand over. The run ends';
  const lines =
    early === undefined
      ? [`End of the ${options.undo ? 'undo' : 'page'}: of ${steps}`, ...bad]
      : [safeLine(`${what} at step \`${early.step}\`: ${early.reason}`), `Of ${steps}`, ...bad];
  return lines.flatMap((line) => wrapText(line, terminal.columns));
}

/** Without a step that ran, the end is no success. */
function exitCodeOf(results: readonly Result[], hasRun: boolean): number {
  const outcome = worstOutcome(results.map((result) => result.outcome));
  if (outcome === 'fail') return exitCodes.fail;
  return outcome === 'error' || !hasRun ? exitCodes.error : exitCodes.pass;
}
