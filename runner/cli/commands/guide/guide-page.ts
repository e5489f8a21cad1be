// Runs `runbook guide` for one page, from the caller's options to the exit code.
import pc from 'picocolors';
import {
  acceptDifferences,
  askAboutDifferences,
  refuseOtherValues,
} from '../../../incident/live/accept-resume.ts';
import { openLibrary } from '../../../incident/live/aftermath.ts';
import type { GuideRequest } from '../../../incident/live/guide-request.ts';
import { describeCutOff, journalsOf } from '../../../incident/live/journal/file.ts';
import {
  describeUndone,
  type Found,
  findJournal,
  findJournalToUndo,
  findLastRun,
} from '../../../incident/live/journal/find.ts';
import { passesIn, usualDuration } from '../../../incident/live/journal/usual-duration.ts';
import { LiveRun, listOwnSteps } from '../../../incident/live/live-run.ts';
import { type Opening, tellOpening } from '../../../incident/live/opening.ts';
import type { Asking } from '../../../incident/live/questions.ts';
import { consent, placeName, refuseOtherTarget } from '../../../incident/live/start.ts';
import { findStartingPoint } from '../../../incident/live/starting-point.ts';
import { takeOverIncident } from '../../../incident/live/take-over.ts';
import type { PageLibrary } from '../../../incident/log/library.ts';
import type { ScreenStyle } from '../../../incident/screens/screens.ts';
import { maskerOf } from '../../../mask/plan-masker.ts';
import { allSteps } from '../../../model/outline.ts';
import type { RunbookReport } from '../../../model/report.ts';
import type { Step } from '../../../model/runbook.ts';
import { resolveTarget } from '../../../project/config/targets.ts';
import { rejectUnusedApproval } from '../../../project/runs/enforce-policy.ts';
import { environmentOf } from '../../../project/runs/prepare-runs.ts';
import { runPlan } from '../../../run/run-plan.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import type { Terminal } from '../../../system/terminal.ts';
import { acceptEdits } from './accept-edits.ts';
import { finishGuide, tellAftermath } from './finish.ts';
import { askForLostLists, planGuide } from './plan-guide.ts';
import { Prose } from './prose.ts';
import { GuideSession } from './session.ts';

/** Resolves to the exit code. Throws `LeftAtStart` if the user quits before the first step. */
export async function guidePage(request: GuideRequest): Promise<number> {
  const { opened, runbook, library, options, terminal, io } = request;
  const { allow = [], confirm } = options;
  const target = resolveTarget(options.target, opened.settings.config, allow);
  if (target === undefined) {
    rejectUnusedApproval({ allow, ...(confirm !== undefined && { confirm }) });
  }
  const look = lookOf(terminal, io);
  const asking = { terminal, look: look() };
  const place = placeName(request, target);
  const pages = openLibrary(runbook, library);
  const found = await openEarlierRun(request, { place, pages }, asking);
  const whole = await planGuide(request, { target, found, asking });
  const all = listOwnSteps(whole);
  if (found !== undefined) {
    const masker = maskerOf(whole, environmentOf(opened, io));
    if (options.undo) refuseOtherValues(found, whole);
    await acceptEdits(found, { plan: whole, steps: all }, asking);
    await acceptDifferences(found, { plan: whole, mask: (text) => masker.mask(text) }, asking);
  }
  const lists = await askForLostLists(whole, options, { found, asking });
  const withLists = { ...whole, parameters: { ...whole.parameters, ...lists } };
  const start = findStartingPoint(withLists, all, options, { found, pages, env: io.env });
  const { plan } = start;
  const isConfirmed =
    target === undefined ||
    (await consent(target, { plan, steps: listOwnSteps(plan), options, asking }));
  const live = await LiveRun.begin({ plan, opened, lead: 'person', place, options, found, io });
  try {
    for (const [name, value] of Object.entries(lists)) live.variables.set(name, value);
    const opening = { ...start, place, live, found };
    await tellOpening(request, opening, look());
    return await leadThrough(request, opening, { look, isConfirmed });
  } finally {
    if (!live.hasEnded) await tellAftermath(terminal, await live.end({ how: 'interrupted' }));
  }
}

/** Undefined if the run needs no earlier journal. */
async function openEarlierRun(
  request: GuideRequest,
  { place, pages }: { readonly place: string; readonly pages: PageLibrary },
  asking: Asking,
): Promise<Found | undefined> {
  const { runbook, options, io } = request;
  const isRollback = options.rollback === true;
  const wanted = { named: options.journal, isRollback, place, pages, values: options.param ?? {} };
  if (!options.resume && !options.undo) {
    const last = isRollback ? findLastRun(runbook, wanted, io.cwd) : undefined;
    if (last !== undefined) await askAboutDifferences(last.path, describeUndone(last), asking);
    return undefined;
  }
  const named = (await takeOverIncident(request, pages, place)) ?? wanted.named;
  const find = options.undo ? findJournalToUndo : findJournal;
  const found = find(runbook, { ...wanted, named }, io.cwd);
  refuseOtherTarget(found, place);
  if (found.isCutOff) await asking.terminal.print(`${describeCutOff(found.path)}\n`);
  return found;
}

async function leadThrough(
  request: GuideRequest,
  { plan, live, startAt, found, resumed, changes }: Opening,
  { look, isConfirmed }: { readonly look: () => ScreenStyle; readonly isConfirmed: boolean },
): Promise<number> {
  const { runbook, options, terminal, io } = request;
  const { steps, recorder, briefer, variables } = live;
  const isRollback = options.rollback === true || options.undo === true;
  const prose = new Prose(request);
  const session = new GuideSession({
    runbook,
    steps,
    terminal,
    recorder,
    briefer,
    variables,
    look,
    prose,
    ...(plan.target !== undefined && { target: plan.target.name }),
    isConfirmed,
    plan,
    resumed,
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
    onHalt: recorder.halt,
    onBind: briefer.bind,
    resume: resumed,
    earlierChanges: changes,
  });
  const { atTheEnd } = prose.around(runbook.file, steps, look());
  const usual = isRollback || recorder.early !== undefined ? [] : atTheEnd;
  const epilogue = report.handOver ? whatToDo(report, prose, look()) : usual;
  return await finishGuide(request, { plan, session, report, live, epilogue });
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

function lookOf(terminal: Terminal, io: Io): () => ScreenStyle {
  const colors = pc.createColors(wantsColor(io.stdout, io.env));
  return () => ({ colors, width: Math.max(40, terminal.columns) });
}

function usualOf({ runbook, io }: GuideRequest): (step: Step) => number | undefined {
  const passes = passesIn(journalsOf(runbook.file, io.cwd));
  return ({ id }) => usualDuration(passes.get(id) ?? []);
}
