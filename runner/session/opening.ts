// Writes the first journal entry and the first screen.
import { hostname } from 'node:os';
import { readProcess } from '../execute/process-table.ts';
import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { describeParts } from '../present/briefing.ts';
import type { NewEntry, Started, Witness } from '../present/journal-entry.ts';
import { openingLines, type ScreenStyle } from '../present/screens.ts';
import type { WayBack } from '../present/way-back.ts';
import { count } from '../report/format-time.ts';
import { safeLine } from '../report/safe-lines.ts';
import type { Io } from '../system/io.ts';
import { targetDigest } from './accept-resume.ts';
import { createPageProgram } from './checkpoint-reader.ts';
import type { Found } from './find-journal.ts';
import type { GuideRequest } from './guide-request.ts';
import type { JournalWriter } from './journal-file.ts';
import type { StartingPoint } from './starting-point.ts';
import { stepDigests } from './step-digests.ts';
import { describeChanges } from './undo-notes.ts';
import { wrapText } from './wrap-text.ts';

export interface Opening extends StartingPoint {
  readonly place: string;
  readonly steps: readonly Step[];
  readonly journal: JournalWriter;
  /** The journal to resume or to roll back, if any. */
  readonly found: Found | undefined;
}

export function writeOpening(
  { runbook, options, io }: GuideRequest,
  { plan, place, steps, journal, startAt, found }: Opening,
): void {
  const witness = witnessOf(plan, io);
  if (found === undefined || found.isUndone) {
    const kind = { isPractice: options.fixture === true, isRollback: options.rollback === true };
    journal.write(startedEntry(plan, witness, { place, steps, ...kind }));
    return;
  }
  const step = startAt ?? steps[0]?.id ?? '';
  journal.write({
    kind: 'resumed',
    ...witness,
    ...(options.undo && { undo: true }),
    step,
    sha256: runbook.sha256,
    ...listLinkedPages(plan),
  });
}

export function startedEntry(
  plan: Plan,
  witness: Witness,
  run: Pick<Opening, 'place' | 'steps'> & Readonly<Record<'isPractice' | 'isRollback', boolean>>,
): NewEntry {
  const { file, title, sha256 } = plan.runbook;
  return {
    kind: 'started',
    schema: 1,
    ...witness,
    page: file,
    title,
    sha256,
    ...listLinkedPages(plan),
    target: run.place,
    practice: run.isPractice,
    ...(run.isRollback && { rollback: true }),
    steps: stepDigests(run.steps),
  };
}

function listLinkedPages({ route, runbook }: Plan): Pick<Started, 'linked'> {
  const pages = Object.entries(route?.pages ?? {}).filter(([file]) => file !== runbook.file);
  const linked = Object.fromEntries(pages.map(([file, { sha256 }]) => [file, sha256]));
  return pages.length > 0 ? { linked } : {};
}

export function witnessOf(plan: Plan, { env }: Io): Witness {
  return {
    who: env['USER'] ?? env['LOGNAME'] ?? `uid ${process.getuid?.()}`,
    host: hostname(),
    pid: process.pid,
    processStartedAt: readProcess(process.pid)?.startedAt ?? '',
    targetDigest: targetDigest(plan),
  };
}

export async function tellOpening(
  { runbook, options, terminal }: GuideRequest,
  { plan, place, steps, journal, found, back, changes }: Opening,
  look: ScreenStyle,
): Promise<void> {
  const opening = {
    runbook,
    steps: steps.length + (options.undo ? changes.length : 0),
    place,
    journal: journal.path,
  };
  const notes = options.undo
    ? [
        'This run undoes the changes of the journal, newest first:',
        ...describeChanges(createPageProgram(plan), changes).map(safeLine),
        quiet,
      ]
    : [
        ...(options.rollback === true
          ? ['This run takes the section Rollback, not the steps.']
          : []),
        ...(found === undefined ? [options.fixture ? practice : quiet] : resumedNotes(found)),
        ...(found && back ? routeNotes(plan, found, back) : []),
      ];
  await terminal.print(
    `${[...openingLines(opening, look), '', ...notes.flatMap((note) => wrapText(note, look.width)), ''].join('\n')}\n`,
  );
}

function routeNotes({ phases }: Plan, { entries }: Found, back: WayBack | undefined): string[] {
  const open = back?.open;
  const visited = new Set(entries.map((entry) => entry.kind === 'finished' && entry.page));
  const pages = phases.filter(({ kind, file }) => kind === 'teardown' && visited.has(file));
  return [
    ...(open === undefined
      ? []
      : [
          `“${open.row.action}” was left at step \`${open.lastStep}\`. The run goes back to \`${open.decidedBy}\`, to see what is needed now.`,
        ]),
    ...pages.map(({ file }) => `Teardown of \`${file}\` runs only if that page is reached again.`),
  ].map(safeLine);
}

const quiet = 'Nothing runs without your answer.';
const practice =
  'This is a practice run. The fixture starts now and is removed at the end. You are asked before each step, as in an incident.';

function resumedNotes({
  path,
  isUndone,
  progress: { done, inFlight, lost, directory },
}: Found): readonly string[] {
  const gone = describeParts(lost);
  const origin = isUndone
    ? `The values are those of \`${path}\`.`
    : `${count(done.size, 'step')} of this run ${done.size === 1 ? 'is' : 'are'} done.`;
  const place = directory === undefined || isUndone ? 'the initial one' : `\`${directory}\``;
  return [
    safeLine(
      `${origin} The shell is new: parameters and captured values are set again, and the working directory is ${place}. Lost: ${gone && `${gone}, `}shell options, aliases, traps and background jobs.`,
    ),
    ...(inFlight !== undefined
      ? [safeLine(`Step \`${inFlight}\` was started, but its result is unknown.`)]
      : []),
  ];
}
