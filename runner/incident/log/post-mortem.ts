// Gives a browser's post-mortem what only the pages know: links to their steps, commands, rows and the next step.
import { maskForms } from '../../mask/secrets.ts';
import { type DecisionRow, describeWhen } from '../../model/decision.ts';
import type { Placeholder } from '../../model/expectation.ts';
import type { Values } from '../../plan/walk/state.ts';
import { findApproval } from './grants.ts';
import { offerStep } from './offer.ts';
import { listUnfinished } from './progress.ts';
import type { Replay } from './replay.ts';
import {
  describeUnfinished,
  listValues,
  quoteCode,
  type StepEntry,
  type StepFacts,
  writeItem,
  writeTimeline,
} from './timeline.ts';
import { findOverruled, findPaste, isDisputed, type LoggedVisit } from './visit.ts';

/** Returns the whole log. `origin` completes the addresses of pages. */
export function writeLog(replay: Replay, origin: string): string {
  const { incident, library } = replay;
  const { title, url } = library.getPage(incident.file);
  const given = listValues({ ...incident.labels, ...incident.values });
  const cause = incident.alert === undefined ? 'Started' : `Alert ${quoteCode(incident.alert)}`;
  return [
    `## [${title}](${origin}${url})\n`,
    writeItem(incident.startedAt, `${cause}${given && `: ${given}`}`),
    ...writeTimeline(incident.entries, (entry) => readFacts(replay, entry, origin)),
    `\n${describeCursor(replay)}\n`,
  ].join('\n');
}

/** Returns the last line of the log, which says where the incident stands. */
function describeCursor(replay: Replay): string {
  const { position, halt } = replay.cursor;
  if (position) {
    const { title, id } = position.step;
    return `Next: ${position.undoes ? nameUndo(title) : title} (${quoteCode(id)})`;
  }
  if (halt) return `Stopped: ${quoteCode(halt.reason)}`;
  const left = listUnfinished(replay).map(({ step, state }) => ({ step: step.id, state }));
  if (left.length > 0) return `Not finished: ${describeUnfinished(left)}.`;
  return 'Reached the end of the runbook.';
}

/** An undo has the title of its change, which would say the opposite of what it does. */
function nameUndo(title: string): string {
  return `Undo the change in “${title}”`;
}

function readFacts(replay: Replay, entry: StepEntry, origin: string): StepFacts {
  const visit = replay.byEntry.get(entry);
  const name = linkStep(replay, visit?.file ?? entry.file ?? '', entry.step, origin);
  const override = describeOverride(findPassedOver(replay, entry));
  if (entry.kind === 'jump' || visit === undefined) return { name, override };
  const row = visit.step.decision?.rows[visit.row ?? -1];
  return {
    name,
    override: override + (lacksSecondPerson(replay, visit) ? '. No second person was named' : ''),
    command:
      entry.command ?? offerStep(replay, visit.file, [visit.step], visit.before).command.text,
    row: row && describeRow(row, visit.variables),
    isOutOfOrder: visit.isOutOfOrder,
  };
}

/** A page cannot keep a reader from running a command, so the log says that they have done it alone. */
function lacksSecondPerson(replay: Replay, visit: LoggedVisit): boolean {
  const { entry, file, step, before } = visit;
  const at = replay.visits.indexOf(visit);
  if (!step.needsSecondPerson || entry.kind !== 'result' || entry.source === 'runner') return false;
  // A click that answers a paste belongs to the same run of the command.
  if (at < 0 || (findPaste(replay.visits, visit) ?? entry) !== entry) return false;
  const grants = replay.grants.filter((grant) => grant.at <= at);
  // The approvals of release 0.5.0 have no values.
  if (grants.some((grant) => grant.entry.step === step.id && !grant.entry.values)) return false;
  const { values } = offerStep(replay, file, [step], before);
  return !findApproval({ grants, visits: replay.visits.slice(0, at) }, visit, values);
}

/** Returns the output that a click has gone on against, or that stood open when a jump left its step. */
function findPassedOver(
  { byEntry, visits, jumps }: Replay,
  entry: StepEntry,
): LoggedVisit | undefined {
  const visit = byEntry.get(entry);
  if (visit) return findOverruled([...byEntry.values()], visit);
  const jump = jumps.find((each) => each.entry === entry);
  const last = jump && visits[jump.at - 1];
  return last && last.step.id !== entry.step && isDisputed(last) ? last : undefined;
}

/** Says that the reader has gone on against this check. */
function describeOverride(check: LoggedVisit | undefined): string {
  if (check?.entry.kind !== 'result') return '';
  const what = check.entry.outcome === 'fail' ? 'had failed' : 'was questioned';
  return `. Went on although the output of ${quoteCode(check.step.id)} ${what}`;
}

/** Returns a link to the step and its id, or only the id if the pages no longer have the step. */
function linkStep({ library }: Replay, file: string, id: string, origin: string): string {
  const page = library.pages.get(file);
  const step = library.findStep(file, id);
  if (page === undefined || step === undefined) return `(${quoteCode(id)})`;
  const title = step.title || page.title;
  return `[${library.findUndone(file, id) ? nameUndo(title) : title}](${origin}${page.url}#step-${id}) (${quoteCode(id)})`;
}

/** Says what a row has matched and where it leads, with values in place of its placeholders. */
function describeRow(row: DecisionRow, values: Values): string {
  const fill = (piece: string | Placeholder): string => {
    if (typeof piece === 'string') return piece;
    if (piece.equals?.kind === 'literal') return piece.equals.text;
    return values[piece.equals?.name ?? piece.capture ?? ''] ?? '…';
  };
  const condition =
    row.when.kind === 'lines'
      ? row.when.lines
          .map(({ pieces }) => quoteCode(maskForms(pieces.map(fill).join(''))))
          .join(' or ')
      : describeWhen(row);
  const action = /^return\.?$/i.test(row.title) ? 'Go back and check again' : row.title;
  return `Row ${condition}: ${action}`;
}
