// Writes an incident's log as Markdown for a post-mortem. Whatever a link or a paste has brought stands in code.
import { maskLikelySecrets } from '../mask/secrets.ts';
import { describeWhen } from '../model/decision.ts';
import { offerStep } from './offer.ts';
import type { Entry, EntryOf } from './record.ts';
import type { Replay, Visit } from './replay.ts';

/** Returns the whole log. `origin` completes the addresses of pages. */
export function writeLog(replay: Replay, origin: string): string {
  const { incident, library, standing } = replay;
  const { title, url } = library.getPage(incident.file);
  const given = listValues({ ...incident.labels, ...incident.values });
  const cause = incident.alert === undefined ? 'Started' : `Alert ${quoteCode(incident.alert)}`;
  const { position, halt } = standing;
  const next = position && `Next: ${position.step.title} (${quoteCode(position.step.id)})`;
  return [
    `## [${title}](${origin}${url})\n`,
    `- ${formatTime(incident.startedAt)} ${cause}${given && `: ${given}`}`,
    ...incident.entries.map(
      (entry, index) =>
        `- ${formatTime(entry.at)} ${describeEntry(replay, entry, incident.entries[index - 1], origin)}`,
    ),
    `\n${next ?? (halt ? `Stopped: ${quoteCode(halt.reason)}` : 'Reached the end of the runbook.')}\n`,
  ].join('\n');
}

const events = {
  back: 'Withdrew the last result',
  import: 'Continued from a link or a file. The entries above came with it',
  close: 'Closed the incident',
  resume: 'Returned to the incident',
};

function describeEntry(
  replay: Replay,
  entry: Entry,
  previous: Entry | undefined,
  origin: string,
): string {
  if (entry.kind === 'value') return `Set ${listValues({ [entry.name]: entry.value })}`;
  if (!('step' in entry)) return events[entry.kind];
  const visit = replay.byEntry.get(entry);
  const place = linkStep(replay, visit?.file ?? entry.file ?? '', entry.step, origin);
  if (entry.kind === 'jump') return `Went to ${place}`;
  const command =
    entry.command ??
    (visit && offerStep(replay, visit.file, [visit.step], visit.before).command.text);
  const commandBlock = quoteBlock('bash', command && maskLikelySecrets(command));
  if (entry.kind === 'copy') return `Copied ${place}${commandBlock}`;

  const isKnown = entry.source === 'reuse' || hasSameCommand(entry, previous);
  const outputBlock = quoteBlock('text', entry.output && maskLikelySecrets(entry.output));
  return `${place}: ${describeVisit(entry, visit)}${isKnown ? '' : commandBlock}${outputBlock}`;
}

/** Returns a link to the step and its id, or only the id if the pages no longer have the step. */
function linkStep({ library }: Replay, file: string, id: string, origin: string): string {
  const page = library.pages.get(file);
  const step = library.findStep(file, id);
  if (page === undefined || step === undefined) return `(${quoteCode(id)})`;
  return `[${step.title || page.title}](${origin}${page.url}#step-${id}) (${quoteCode(id)})`;
}

/** Says how a step has ended, which row was followed, and what it has captured. */
function describeVisit(entry: EntryOf<'result'>, visit: Visit | undefined): string {
  const row = visit?.step.decision?.rows[visit.row ?? -1];
  const sentences = [describeResult(entry) + (visit?.isOutOfOrder ? ', not the next step' : '')];
  if (row) sentences.push(`Row ${describeWhen(row)}: ${row.title}`);
  else if (entry.row) sentences.push(`Row ${quoteCode(entry.row)}`);
  sentences.push(listValues(entry.captured ?? {}));
  return sentences.filter(Boolean).join('. ');
}

/** A command that the entry above has shown is not repeated. */
function hasSameCommand(entry: EntryOf<'result'>, previous: Entry | undefined): boolean {
  if (previous?.kind !== 'copy' && previous?.kind !== 'result') return false;
  return previous.step === entry.step && previous.command === entry.command;
}

function describeResult({ source, outcome, row }: EntryOf<'result'>): string {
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
    unjudged: 'not checked',
  }[outcome];
  return `${verdict}, ${how}`;
}

function listValues(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map(([name, value]) => quoteCode(maskLikelySecrets(`${name}=${value}`)))
    .join(', ');
}

/** Returns more backticks than the text has in a row, so that it cannot end its own code. */
function findFence(text: string, least: number): string {
  return '`'.repeat(
    (text.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length + 1), least),
  );
}

function quoteCode(text: string): string {
  const fence = findFence(text, 1);
  const space = fence.length > 1 || text === '' ? ' ' : '';
  return `${fence}${space}${text.replaceAll(/\p{Cc}/gu, ' ')}${space}${fence}`;
}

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
