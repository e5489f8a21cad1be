// Runs `runbook guide` for one page, from the caller's options to the exit code.
import pc from 'picocolors';
import { maskerOf } from '../../mask/plan-masker.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import type { EarlyEnd } from '../../present/journal-entry.ts';
import type { ScreenStyle } from '../../present/screens.ts';
import { passesIn, usualDuration } from '../../present/usual-duration.ts';
import { type ResolvedTarget, resolveTarget } from '../../project/config/targets.ts';
import { rejectUnusedApproval } from '../../project/runs/enforce-policy.ts';
import { environmentOf } from '../../project/runs/prepare-runs.ts';
import { runPlan } from '../../run/run-plan.ts';
import {
  acceptDifferences,
  askAboutDifferences,
  refuseOtherValues,
} from '../../session/accept-resume.ts';
import { Briefer } from '../../session/briefer.ts';
import {
  describeUndone,
  type Found,
  findJournal,
  findJournalToUndo,
  findLastRun,
} from '../../session/find-journal.ts';
import type { GuideRequest } from '../../session/guide-request.ts';
import {
  describeCutOff,
  JournalWriter,
  journalsOf,
  newJournalPath,
} from '../../session/journal-file.ts';
import { type Opening, tellOpening, writeOpening } from '../../session/opening.ts';
import type { Asking } from '../../session/questions.ts';
import { RunRecord } from '../../session/run-record.ts';
import { consent, placeName, refuseOtherTarget } from '../../session/start.ts';
import { findStartingPoint } from '../../session/starting-point.ts';
import { Variables } from '../../session/variables.ts';
import { type Io, wantsColor } from '../../system/io.ts';
import type { Terminal } from '../../system/terminal.ts';
import { acceptEdits } from './accept-edits.ts';
import { endJournal, finishGuide } from './finish.ts';
import { askForLostLists, planGuide } from './plan-guide.ts';
import { Prose } from './prose.ts';
import { GuideSession } from './session.ts';

/** Resolves to the exit code. Throws `LeftAtStart` if the user quits before the first step. */
export async function guidePage(request: GuideRequest): Promise<number> {
  const { opened, options, terminal, io } = request;
  const { allow = [], confirm } = options;
  const target = resolveTarget(options.target, opened.settings.config, allow);
  if (target === undefined) {
    rejectUnusedApproval({ allow, ...(confirm !== undefined && { confirm }) });
  }
  const look = lookOf(terminal, io);
  const asking = { terminal, look: look() };
  const place = placeName(request, target);
  const found = await openEarlierRun(request, place, asking);
  const whole = await planGuide(request, { target, found, asking });
  const all = stepsOf(whole);
  const masker = maskerOf(whole, environmentOf(opened, io));
  if (found !== undefined && options.undo) refuseOtherValues(found, whole);
  if (found !== undefined) await acceptEdits(found, { plan: whole, steps: all }, asking);
  const start = findStartingPoint(whole, all, options, found);
  if (start === undefined) return await endJournal(request, openWriter(request, found), all);
  if (found !== undefined)
    await acceptDifferences(found, { plan: whole, mask: (text) => masker.mask(text) }, asking);
  const lists = await askForLostLists(start, { found, asking });
  const plan = { ...start.plan, parameters: { ...whole.parameters, ...lists } };
  const isConfirmed =
    target === undefined ||
    (await consent(target, { plan, steps: stepsOf(plan), options, asking }));
  const journal = openWriter(request, found);
  const opening = { ...start, plan, place, steps: stepsOf(plan), journal, found };
  writeOpening(request, { ...opening, steps: all });
  const variables = new Variables(plan, journal, masker);
  takeParameters(variables, plan, found);
  await tellOpening(request, opening, look());
  return await leadThrough(request, opening, { target, variables, look, lists, isConfirmed });
}

/** Undefined if the run needs no journal. */
async function openEarlierRun(
  { runbook, options, io }: GuideRequest,
  place: string,
  asking: Asking,
): Promise<Found | undefined> {
  const isRollback = options.rollback === true;
  const wanted = { named: options.journal, isRollback, place, values: options.param ?? {} };
  if (!options.resume && !options.undo) {
    const last = isRollback ? findLastRun(runbook, wanted, io.cwd) : undefined;
    if (last !== undefined)
      await askAboutDifferences(last.path, describeUndone(last.entries), asking);
    return undefined;
  }
  const found = (options.undo ? findJournalToUndo : findJournal)(runbook, wanted, io.cwd);
  refuseOtherTarget(found, place);
  if (found.isCutOff) await asking.terminal.print(`${describeCutOff(found.path)}\n`);
  return found;
}

async function leadThrough(
  request: GuideRequest,
  { plan, steps, journal, startAt, found, back, resumed, changes }: Opening,
  parts: {
    readonly target: ResolvedTarget | undefined;
    readonly variables: Variables;
    readonly look: () => ScreenStyle;
    readonly lists: Readonly<Record<string, string>>;
    readonly isConfirmed: boolean;
  },
): Promise<number> {
  const { runbook, options, terminal, io } = request;
  const { target, variables, look, lists, isConfirmed } = parts;
  const isRollback = options.rollback === true || options.undo === true;
  const before = {
    earlier: found?.progress,
    isUndoing: found?.isUndone === true || options.undo === true,
  };
  const briefer = new Briefer({ plan, steps, journal, variables, ...before, cwd: io.cwd });
  for (const [name, value] of Object.entries(lists)) variables.set(name, value);
  const prose = new Prose(request);
  const record = new RunRecord({ journal, variables, briefer });
  const session = new GuideSession({
    runbook,
    steps,
    terminal,
    record,
    briefer,
    variables,
    look,
    prose,
    ...(target !== undefined && { target: target.name }),
    isConfirmed,
    plan,
    wayBack: back,
    resumed: resumed && found && { ...resumed, done: found.progress.done },
    usualMs: usualOf(request),
    ...(startAt !== undefined && { startAt }),
    isRollback,
    asksAbove: found === undefined,
    yesReadOnly: options.yesReadOnly === true,
    isLive: io.env['TERM'] !== 'dumb',
    signal: io.signal,
  });
  const { report } = await runPlan(plan, {
    env: environmentOf(request.opened, io),
    masker: variables.masker,
    signal: io.signal,
    emit: session.onEvent,
    lead: session.lead,
    onHalt: record.halt,
    onBind: record.bind,
    resume: resumed,
    earlierChanges: changes,
  });
  const early = record.early ?? earlyEndBefore(plan, { startAt, found, resumed });
  const { atTheEnd } = prose.around(runbook.file, steps, look());
  const usual = isRollback || early !== undefined ? [] : atTheEnd;
  const epilogue = report.handOver ? whatToDo(report, prose, look()) : usual;
  return await finishGuide(request, { plan, session, report, journal, epilogue, early });
}

/** A run that is resumed in its Teardown has still ended as it did. */
function earlyEndBefore(
  { phases }: Plan,
  { startAt, found, resumed }: Pick<Opening, 'startAt' | 'found' | 'resumed'>,
): EarlyEnd | undefined {
  const body = phases.find(({ kind }) => kind === 'steps')?.steps ?? [];
  if (
    resumed
      ? resumed.state.stack.length > 0
      : startAt === undefined || body.some(({ id }) => id === startAt)
  )
    return undefined;
  return found?.entries.findLast((entry) => entry.kind === 'ended')?.early;
}

/** The text that the row which said `Stop` links to. */
function whatToDo({ handOver }: RunbookReport, prose: Prose, look: ScreenStyle): readonly string[] {
  const { file = '', step, reason } = handOver ?? {};
  const rows = allSteps(prose.page(file)).find(({ id }) => id === step)?.decision?.rows ?? [];
  return prose.escalation(
    file,
    rows.find(({ title }) => title === reason || reason?.endsWith(`: ${title}`)),
    look,
  );
}

/** Steps of the page itself, in run order. */
function stepsOf({ phases, runbook }: Plan): readonly Step[] {
  const own = phases.filter(
    ({ kind, file }) => !kind.startsWith('fixture-') && file === runbook.file,
  );
  return own.flatMap(({ steps }) => steps);
}

function lookOf(terminal: Terminal, io: Io): () => ScreenStyle {
  const colors = pc.createColors(wantsColor(io.stdout, io.env));
  return () => ({ colors, width: Math.max(40, terminal.columns) });
}

function openWriter(
  { options, runbook, io }: GuideRequest,
  found: Found | undefined,
): JournalWriter {
  if (found?.isUndone === false) return JournalWriter.reopen(found.path, io.cwd);
  if (options.journal === undefined)
    return JournalWriter.create(newJournalPath(runbook.file, io.cwd), io.cwd);
  // For a rollback, `--journal` names the run to undo.
  const stamp = new Date().toISOString().replaceAll(/[-:.]/g, '');
  const beside = `${options.journal.replace(/\.jsonl$/, '')}-rollback-${stamp}.jsonl`;
  return JournalWriter.create(found === undefined ? options.journal : beside, io.cwd);
}

function takeParameters(variables: Variables, plan: Plan, found: Found | undefined): void {
  const { variables: known = {}, secrets = [] } = found?.isUndone === false ? found.progress : {};
  variables.restore(known);
  for (const [name, value] of Object.entries(plan.parameters)) {
    // The journal only contains the names of secrets, so their values are restored without writing them to it.
    const isKept = secrets.includes(name) || found?.progress.lost.variables.includes(name);
    if (isKept) variables.restore({ [name]: value });
    else variables.note(name, value, 'parameter');
  }
}

function usualOf({ runbook, io }: GuideRequest): (step: Step) => number | undefined {
  const passes = passesIn(journalsOf(runbook.file, io.cwd).map(({ entries }) => entries));
  return ({ id }) => usualDuration(passes.get(id) ?? []);
}
