// Runs `runbook guide` for one page, from the caller's options to the exit code.

import { Engine } from '../../engine/engine.ts';
import { LedRun } from '../../engine/led-run.ts';
import { maskerOf } from '../../mask/plan-masker.ts';
import type { Step } from '../../model/runbook.ts';
import { resolveTarget } from '../../project/config/targets.ts';
import { rejectUnusedApproval } from '../../project/runs/enforce-policy.ts';
import { environmentOf } from '../../project/runs/prepare-runs.ts';
import { createColors } from '../../system/colors.ts';
import { type Io, wantsColor } from '../../system/io.ts';
import type { Terminal } from '../../system/terminal.ts';
import { acceptDifferences, refuseOtherValues } from '../live/accept-resume.ts';
import { openLibrary } from '../live/aftermath.ts';
import type { GuideRequest } from '../live/guide-request.ts';
import { findJournalHome } from '../live/journal/home.ts';
import { journalsOf } from '../live/journal/list.ts';
import { passesIn, usualDuration } from '../live/journal/usual-duration.ts';
import { type LiveRun, listOwnSteps } from '../live/live-run.ts';
import { type Opening, tellOpening } from '../live/opening.ts';
import { consent, placeName } from '../live/start.ts';
import { findStartingPoint } from '../live/starting-point.ts';
import type { ScreenStyle } from '../screens/screens.ts';
import { acceptEdits } from './accept-edits.ts';
import { openEarlierRun } from './earlier-run.ts';
import { finishGuide, tellAftermath } from './finish.ts';
import { askForLostLists, planGuide } from './plan-guide.ts';
import { Prose } from './prose.ts';
import { GuideSession } from './session.ts';
import type { SessionOptions } from './session-options.ts';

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
  const found = await openEarlierRun(request, { target, pages }, asking);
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
  await using engine = new Engine({ opened, plans: [plan], options, io });
  const led = await LedRun.start(engine, {
    ...start,
    kind: 'person',
    place,
    found,
    signal: io.signal,
  });
  const opening = { ...start, place, live: led.live, found };
  const prose = new Prose(request);
  try {
    for (const [name, value] of Object.entries(lists)) led.live.variables.set(name, value);
    await tellOpening(request, opening, look());
  } catch (error) {
    led.abandon(error as Error);
  }
  await openSession(request, opening, { led, look, prose, isConfirmed }).lead();
  const end = await led.end();
  const report = await led.report.catch(async (error: unknown) => {
    await tellAftermath(terminal, end.aftermath);
    throw error;
  });
  const epilogue = findEpilogue(request, { live: led.live, prose }, look());
  return await finishGuide(request, { ...end, led, plan, report, epilogue });
}

function openSession(
  request: GuideRequest,
  { plan, startAt, found, resumed }: Opening,
  parts: Pick<SessionOptions, 'led' | 'look' | 'prose' | 'isConfirmed'>,
): GuideSession {
  const { runbook, options, terminal, io } = request;
  return new GuideSession({
    ...parts,
    runbook,
    terminal,
    ...(plan.target !== undefined && { target: plan.target.name }),
    plan,
    usualMs: usualOf(request),
    startsAtTop: (startAt ?? resumed) === undefined,
    isRollback: takesBack(request),
    asksAbove: startAt !== undefined && found === undefined,
    yesReadOnly: options.yesReadOnly === true,
    isLive: io.env['TERM'] !== 'dumb',
    signal: io.signal,
  });
}

function takesBack({ options }: GuideRequest): boolean {
  return options.rollback === true || options.undo === true;
}

/** Returns the page's text after its last step. */
function findEpilogue(
  request: GuideRequest,
  { live, prose }: { readonly live: LiveRun; readonly prose: Prose },
  look: ScreenStyle,
): readonly string[] {
  if (takesBack(request) || live.recorder.early !== undefined) return [];
  return prose.around(request.runbook.file, live.steps, look).atTheEnd;
}

function lookOf(terminal: Terminal, io: Io): () => ScreenStyle {
  const colors = createColors(wantsColor(io.stdout, io.env));
  return () => ({ colors, width: Math.max(40, terminal.columns) });
}

function usualOf(request: GuideRequest): (step: Step) => number | undefined {
  const passes = passesIn(journalsOf(request.runbook.file, findJournalHome(request)));
  return ({ id }) => usualDuration(passes.get(id) ?? []);
}
