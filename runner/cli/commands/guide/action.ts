// `runbook guide`: leads one person through one page, step by step.

import { UserError } from '../../../errors.ts';
import { guidePage } from '../../../incident/guide/guide-page.ts';
import {
  chooseIncidentPage,
  describeLeftOut,
  type GuidedIncident,
} from '../../../incident/guide/incident-page.ts';
import type { GuideCommandOptions } from '../../../incident/live/guide-request.ts';
import { fetchHandOver } from '../../../incident/live/hand-over/fetch.ts';
import { parseKey } from '../../../incident/live/hand-over/key.ts';
import { LeftAtStart } from '../../../incident/live/questions.ts';
import { refuseEmptyRollback } from '../../../incident/live/rollback.ts';
import { readLinkedIncident } from '../../../incident/live/take-over.ts';
import type { SharedIncident } from '../../../incident/log/entries.ts';
import { incidentFragment } from '../../../incident/log/link.ts';
import { isOnlyToRead } from '../../../model/only-to-read.ts';
import {
  type FoundPage,
  findPage,
  isFile,
  openAlertPages,
} from '../../../project/alerts/alert-page.ts';
import { refuseOtherSystem } from '../../../project/alerts/other-system.ts';
import { localTarget, resolveTarget } from '../../../project/config/targets.ts';
import type { LoadedPage } from '../../../project/pages/load-pages.ts';
import { type OpenedPages, onlyPage, openPages } from '../../../project/pages/open-pages.ts';
import {
  onlyOverlooked,
  printDiagnostics,
  summarize,
} from '../../../project/pages/print-diagnostics.ts';
import { removeStaleRuns } from '../../../shell/run-folder.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import { closeCommand } from './close.ts';

/** `wanted`: a file, the name of an alert, its link, or the key of a hand-over. Undefined: the alert of `--alert`. */
export async function guideCommand(
  wanted: string | undefined,
  given: GuideCommandOptions,
  io: Io,
): Promise<number> {
  if (given.close !== undefined) return await closeCommand(given.close, wanted, given, io);
  const key = wanted === undefined || isFile(wanted, io.cwd) ? undefined : parseKey(wanted);
  refuseWithoutTerminal(wanted, { ...given, ...(key && { resume: true }) }, io);
  if (key === undefined) return await guideFromPage(wanted, given, io);
  const fetched = await fetchHandOver(key, given.config, io);
  const rollback = given.rollback ?? fetched.copy.start.rollback === true;
  const { target = key.target } = given;
  return await guideFromPage(
    fetched.path,
    { ...given, target, resume: !given.undo, rollback: rollback && !given.undo, fetched },
    io,
  );
}

async function guideFromPage(
  wanted: string | undefined,
  given: GuideCommandOptions,
  io: Io,
): Promise<number> {
  const carried = await readIncidentLink(wanted, given);
  refuseContradictions({ ...given, ...carried });
  const guided = await placeLinkedIncident(carried.incident, given, io);
  const { path, values, alertName }: FoundPage = guided
    ? { path: guided.incident.file, values: {} }
    : await findPage(wanted, given, io);
  const isLive = given.fixture !== true;
  // `--fixture` is the caller's choice of a place, so the default target does not apply.
  const placed = { ...given, ...(!isLive && { target: localTarget }) };
  const opened = await openPages([path], { ...placed, isLive }, io);
  if (await refusePage(opened, io)) return exitCodes.usage;
  const page = onlyPage(opened, path);
  const { runbook, fixture, library } = page;
  refuseLinkOfOtherSystem(wanted, { ...placed, opened });
  const stated = given.param ?? {};
  const fromLink = Object.keys(values).filter((name) => stated[name] === undefined);
  const options = {
    ...placed,
    ...carried,
    ...(guided && { incident: guided.incident }),
    param: { ...values, ...stated },
    fromLink,
    alertName,
  };
  refuseKind(page, path);
  if (!isLive) refusePractice(page, opened);
  if (options.rollback === true) refuseEmptyRollback(runbook);
  await removeStaleRuns();
  const terminal = await io.stdin.openTerminal(io.signal);
  try {
    for (const file of guided?.leftOut ?? []) await terminal.print(`${describeLeftOut(file)}\n`);
    return await guidePage({ opened, runbook, fixture, library, options, terminal, io });
  } catch (error) {
    if (!(error instanceof LeftAtStart)) throw error;
    await terminal.print('Nothing was run.\n');
    return exitCodes.interrupted;
  }
}

/** An alert's link has its labels in the query. */
function refuseLinkOfOtherSystem(
  wanted: string | undefined,
  { target, opened }: Pick<GuideCommandOptions, 'target'> & { readonly opened: OpenedPages },
): void {
  const { config } = opened.settings;
  const query = [...(URL.parse(wanted ?? '')?.searchParams ?? [])];
  const alerts = query.map(([name, value]) => ({ [name]: value }));
  refuseOtherSystem(alerts, resolveTarget(target, config)?.name, config);
}

/** A link that carries an incident goes on with it, unless its changes are to be undone. */
async function readIncidentLink(
  wanted: string | undefined,
  { undo }: GuideCommandOptions,
): Promise<Pick<GuideCommandOptions, 'incident' | 'resume'>> {
  const hash = URL.parse(wanted ?? '')?.hash;
  if (!hash?.startsWith(incidentFragment)) return {};
  return { incident: await readLinkedIncident(hash), resume: !undo };
}

/** The link of a diagnosis names no page in its incident, and means that of its address. */
async function placeLinkedIncident(
  shared: SharedIncident | undefined,
  options: GuideCommandOptions,
  io: Io,
): Promise<GuidedIncident | undefined> {
  if (shared?.file === undefined) return undefined;
  const { opened } = await openAlertPages(options, io);
  return chooseIncidentPage({ ...shared, file: shared.file }, opened.pages);
}

function refuseKind({ runbook, scenarios = [] }: LoadedPage, path: string): void {
  // With `--fixture`, a scenario is loaded as its page.
  if (runbook.scenario !== undefined || scenarios.some(({ scenario }) => scenario.file === path))
    throw new UserError(
      `Unexpected scenario \`${path}\`, expected a runbook: a scenario would break the system`,
      `\`runbook run ${path}\` tests its page on a fixture`,
    );
  if (isOnlyToRead(runbook)) throw new UserError(`\`${path}\` has no steps to run`, 'read it');
  if (runbook.runbook !== undefined) return;
  throw new UserError(
    `Unexpected page \`${path}\` without a \`runbook:\` key, expected a runbook`,
    'reference pages never run, and fixtures run only with their runbooks',
  );
}

/** Without a fixture, the practice run would act on this host. */
function refusePractice(page: LoadedPage, { settings }: OpenedPages): void {
  const isForReal = page.needsScenario === true || settings.config.defaultTarget !== undefined;
  if (page.fixture !== undefined || !isForReal) return;
  throw new UserError(
    `\`${page.runbook.file}\` has no fixture to practice on`,
    'without `--fixture`, the guide works on the system at hand',
  );
}

function refuseWithoutTerminal(
  wanted: string | undefined,
  { alert = 'FILE', undo, resume, rollback, from }: GuideCommandOptions,
  io: Io,
): void {
  if (io.stdin.isTerminal && io.stdout.isTerminal) return;
  const path = wanted !== undefined && isFile(wanted, io.cwd) ? wanted : `--alert ${alert}`;
  const which = io.stdin.isTerminal ? 'standard output' : 'standard input';
  // `run` would start at the top, and make the changes again.
  const isPartial = undo || resume || rollback || from !== undefined;
  throw new UserError(
    `\`guide\` asks before each step, so it needs a terminal: ${which} is not one`,
    isPartial
      ? 'start it in a terminal; over SSH, use `ssh -t`'
      : `\`runbook run ${path}\` runs without asking`,
  );
}

function refuseContradictions({
  fixture,
  target,
  resume,
  rollback,
  undo,
  from,
}: GuideCommandOptions): void {
  const other = Object.entries({ fixture, rollback, from }).find(([, value]) => value)?.[0];
  if (undo && other)
    throw new UserError(
      `\`--undo\` does not work with \`--${other}\`: it takes its steps from a journal`,
    );
  if (fixture !== true) return;
  if (target !== undefined) {
    throw new UserError(
      `Unexpected \`--target ${target}\` with \`--fixture\`, expected only one of them`,
    );
  }
  if (rollback === true) {
    throw new UserError(
      '`--rollback` does not work with `--fixture`: a practice run takes Rollback after the steps',
    );
  }
  if (resume === true) {
    throw new UserError(
      '`--resume` does not work with `--fixture`: the earlier fixture was removed when its guide ended',
    );
  }
}

/** Refuses pages with errors. Warnings are for the page's author, unless a part of the page only seems to count. */
async function refusePage({ diagnostics, sources }: OpenedPages, io: Io): Promise<boolean> {
  const errors = diagnostics.filter(
    ({ severity, code }) => severity === 'error' && !code.startsWith('check/'),
  );
  const shown = errors.length === 0 ? onlyOverlooked(diagnostics) : errors;
  await printDiagnostics(shown, sources, { output: io.stderr, env: io.env });
  if (errors.length === 0) return false;
  const summary = summarize(errors, sources.size, wantsColor(io.stderr, io.env));
  await io.stderr.write(`${summary}, nothing was run\n`);
  return true;
}
