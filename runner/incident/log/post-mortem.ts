// Writes an incident's log as Markdown for a post-mortem. Whatever a link or a paste has brought stands in code.
import { maskForms } from '../../mask/secrets.ts';
import { type DecisionRow, describeWhen } from '../../model/decision.ts';
import type { Placeholder } from '../../model/expectation.ts';
import type { Values } from '../../plan/walk/state.ts';
import type { WalkCursor } from './cursor.ts';
import type { Entry, EntryOf } from './entries.ts';
import { offerStep } from './offer.ts';
import type { Replay } from './replay.ts';
import type { LoggedVisit } from './visit.ts';

/** Returns the whole log. `origin` completes the addresses of pages. */
export function writeLog(replay: Replay, origin: string): string {
  const { incident, library, cursor } = replay;
  const { title, url } = library.getPage(incident.file);
  const given = listValues({ ...incident.labels, ...incident.values });
  const cause = incident.alert === undefined ? 'Started' : `Alert ${quoteCode(incident.alert)}`;
  const entries = incident.entries.map((entry, index) => {
    const text = describeEntry(replay, entry, incident.entries[index - 1], origin);
    return `- ${formatTime(entry.at)} ${text}`;
  });
  return [
    `## [${title}](${origin}${url})\n`,
    `- ${formatTime(incident.startedAt)} ${cause}${given && `: ${given}`}`,
    ...entries,
    `\n${describeCursor(cursor)}\n`,
  ].join('\n');
}

/** Returns the last line of the log, which says where the incident stands. */
function describeCursor({ position, halt }: WalkCursor): string {
  if (position) {
    const { title, id } = position.step;
    return `Next: ${position.undoes ? nameUndo(title) : title} (${quoteCode(id)})`;
  }
  if (halt) return `Stopped: ${quoteCode(halt.reason)}`;
  return 'Reached the end of the runbook.';
}

/** An undo has the title of its change, which would say the opposite of what it does. */
function nameUndo(title: string): string {
  return `Undo the change in “${title}”`;
}

/** These entries have no step and no value, so their text is always the same. */
const events = {
  back: 'Withdrew the last result',
  import: 'Continued from a link or a file. The entries above came with it',
  close: 'Closed the incident',
  resume: 'Returned to the incident',
};

function describeEvent(entry: EntryOf<'close' | 'resume'> | { kind: 'back' | 'import' }): string {
  const how = entry.kind === 'close' && entry.how;
  return how ? `The run in a terminal has ended: ${how}` : events[entry.kind];
}

/** Says what has happened in one entry, with its command and its output if it has them. */
function describeEntry(
  replay: Replay,
  entry: Entry,
  previous: Entry | undefined,
  origin: string,
): string {
  if (entry.kind === 'value') return `Set ${listValues({ [entry.name]: entry.value })}`;
  if (entry.kind !== 'copy' && entry.kind !== 'jump' && entry.kind !== 'result')
    return describeEvent(entry);
  const visit = replay.byEntry.get(entry);
  const place = linkStep(replay, visit?.file ?? entry.file ?? '', entry.step, origin);
  const override = describeOverride(replay.overrides.get(entry));
  if (entry.kind === 'jump') return `Went to ${place}${override}`;
  const command =
    entry.command ??
    (visit && offerStep(replay, visit.file, [visit.step], visit.before).command.text);
  const commandBlock = quoteBlock('bash', command && maskForms(command));
  if (entry.kind === 'copy')
    return `${entry.source ? 'Started' : 'Copied'} ${place}${commandBlock}`;

  const isKnown = entry.source === 'reuse' || hasSameCommand(entry, previous);
  const outputBlock = quoteBlock('text', entry.output && maskForms(entry.output));
  return `${place}: ${describeVisit(entry, visit)}${override}${isKnown ? '' : commandBlock}${outputBlock}`;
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

/** Says how a step has ended, which row was followed, and what it has captured. */
function describeVisit(entry: EntryOf<'result'>, visit: LoggedVisit | undefined): string {
  const row = visit?.step.decision?.rows[visit.row ?? -1];
  const sentences = [describeResult(entry) + (visit?.isOutOfOrder ? ', not the next step' : '')];
  if (row) sentences.push(describeRow(row, visit?.variables ?? {}));
  else if (entry.row) sentences.push(`Row ${quoteCode(entry.row)}`);
  if (entry.reason) sentences.push(quoteCode(entry.reason));
  sentences.push(listValues(entry.captured ?? {}));
  return sentences.filter(Boolean).join('. ');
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

/** A command that the entry above has shown is not repeated. */
function hasSameCommand(entry: EntryOf<'result'>, previous: Entry | undefined): boolean {
  if (previous?.kind !== 'copy' && previous?.kind !== 'result') return false;
  return previous.step === entry.step && previous.command === entry.command;
}

/** Says how a step has ended and who has judged that, as in “as expected, output pasted”. */
function describeResult({ source, outcome, row, doubt }: EntryOf<'result'>): string {
  const how = {
    paste: 'output pasted',
    click: 'marked by the operator',
    reuse: 'same output as above',
    runner: 'run automatically',
  }[source];
  const verdict = {
    pass: row || source === 'click' ? 'done' : 'as expected',
    fail: 'not as expected',
    skip: 'skipped',
    unjudged: doubt ? 'questioned' : 'not checked',
  }[outcome];
  return source === 'runner' && outcome === 'skip' ? verdict : `${verdict}, ${how}`;
}

function listValues(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map(([name, value]) => quoteCode(maskForms(`${name}=${value}`)))
    .join(', ');
}

/** Returns more backticks than the text has in a row, so that it cannot end its own code. */
function findFence(text: string, least: number): string {
  let length = least;
  for (const [run] of text.matchAll(/`+/g)) length = Math.max(length, run.length + 1);
  return '`'.repeat(length);
}

/** Returns text as inline code on one line. */
function quoteCode(text: string): string {
  const fence = findFence(text, 1);
  const space = fence.length > 1 || text === '' ? ' ' : '';
  return `${fence}${space}${text.replaceAll(/\p{Cc}/gu, ' ')}${space}${fence}`;
}

/** Returns text as a code block inside a list item, without control characters other than tabs and line breaks. */
function quoteBlock(language: string, text: string | undefined): string {
  if (!text) return '';
  const fence = findFence(text, 3);
  const lines = text.replaceAll(/[^\P{Cc}\n\t]/gu, '').split('\n');
  return ['', fence + language, ...lines, fence].join('\n  ');
}

/** Returns a time such as `2026-12-21 03:12:09 UTC`. */
function formatTime(time: string): string {
  return `${new Date(time).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}
