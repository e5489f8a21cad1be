// Formats a journal as Markdown for the post-mortem: who did what and when, and the results.

import { escapeControls } from '../../../model/escape-controls.ts';
import type { Entry, EntryOf, Witness } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';
import { nameOf } from '../../screens/step-place.ts';
import { listChangesInEffect, nameChange } from './changes.ts';
import { describeOutcome } from './outcome.ts';
import { listStepEntries, type StepEntry } from './step-entries.ts';

type Row = readonly [what: string, details: string];

export function journalMarkdown(journal: Journal): string {
  const { start, entries } = journal;
  const { witness } = start;
  const changes = listChangesInEffect(journal).map(nameChange);
  const formatRow = (at: string, [what, details]: Row): string =>
    `| ${timeOf(at)} | ${cell(what)} | ${cell(details)} |`;
  const lines = [
    `# ${oneLine(start.title)}`,
    '',
    `- Page: \`${oneLine(start.file)}\`, SHA-256 \`${witness.sha256}\``,
    `- Target: ${oneLine(start.target)}${start.practice ? ' (practice)' : ''}`,
    `- Operator: ${oneLine(nameWitness(witness))}`,
    `- From ${start.at} to ${(entries.at(-1) ?? start).at}`,
    `- Outcome: ${oneLine(describeOutcome(journal))}`,
    `- Changes in effect: ${oneLine(changes.join(', ')) || 'none'}`,
    '',
    '## Timeline',
    '',
    '| Time | What | Details |',
    '| --- | --- | --- |',
    formatRow(start.at, [start.rollback ? 'started Rollback' : 'started', `by ${witness.who}`]),
    ...entries.flatMap((entry) => tellEntry(entry, journal).map((row) => formatRow(entry.at, row))),
    ...listStepEntries(journal).flatMap(tellStep),
  ];
  return `${lines.join('\n')}\n`;
}

function nameWitness({ who, host }: Witness): string {
  return `${who} on ${host}`;
}

function tellEntry(entry: Entry, { start, entries }: Journal): readonly Row[] {
  switch (entry.kind) {
    case 'value': {
      const source = entry.source === 'parameter' ? 'parameter' : 'typed by the operator';
      return [[tellValue(entry.name, entry.value), source]];
    }
    case 'copy':
    case 'result': {
      const isSkip = entry.kind === 'result' && entry.outcome === 'skip';
      const upToIt = isSkip ? entries.slice(0, entries.indexOf(entry) + 1) : [entry];
      const [own, previous] = listStepEntries({ start, entries: upToIt }).toReversed();
      return own ? tellStepEntry(own, previous) : [];
    }
    case 'jump':
      return [[`went to \`${entry.step}\``, '']];
    case 'resume': {
      const who = entry.witness ? `by ${nameWitness(entry.witness)}` : '';
      return [[entry.mode === 'undo' ? 'started to undo' : 'resumed', who]];
    }
    case 'close':
      return [
        ['ended', `${entry.how ?? 'in a browser'}${entry.step ? ` at \`${entry.step}\`` : ''}`],
      ];
    case 'back':
      return [['withdrew the last result', 'in a browser']];
    case 'import':
      return [['taken over', 'from a link or a file']];
  }
}

function tellStepEntry(entry: StepEntry, previous: StepEntry | undefined): readonly Row[] {
  const name = `\`${nameOf(entry)}\``;
  if (entry.kind === 'copy') return [[`${entry.source ? 'run' : 'copied'} ${name}`, '']];
  const { outcome, reason, row, details, captured = {} } = entry;
  const action = details?.action === undefined ? '' : ` → ${details.action}`;
  const verb = outcome === 'skip' ? 'chose' : 'matched';
  const followed = row === undefined ? '' : `; ${verb} ${row}${action}`;
  const wasTried = previous !== undefined && nameOf(previous) === nameOf(entry);
  if (outcome === 'skip')
    return [[`${wasTried ? 'continued after' : 'skipped'} ${name}`, `${reason ?? ''}${followed}`]];
  const why = reason === undefined ? '' : `: ${reason}`;
  return [
    [`${name} **${nameOutcome(entry)}**`, `${tellHow(entry)}${why}${followed}`],
    ...Object.entries(captured).map(
      ([variable, value]): Row => [tellValue(variable, value), 'captured from the output'],
    ),
  ];
}

function tellValue(name: string, value: string): string {
  return `\`${name}\` = ${value === `[secret ${name}]` ? 'a secret' : codeSpan(value)}`;
}

function nameOutcome({ outcome }: EntryOf<'result'>): string {
  return outcome === 'unjudged' ? 'error' : outcome;
}

function tellHow({ source, details, who, byHand }: EntryOf<'result'>): string {
  if (details !== undefined)
    return details.byHand ? 'by hand' : `${Math.round(details.durationMs)} ms`;
  if (source !== 'runner') return 'in a browser';
  return `${byHand ? 'by hand' : 'by the runner'}${who === undefined ? '' : `, in the run of ${who}`}`;
}

function tellStep(entry: StepEntry): readonly string[] {
  if (entry.kind !== 'result' || entry.outcome === 'skip') return [];
  const { details, reason, command = '', output = '' } = entry;
  const { stderr = '', byHand = entry.byHand, language = 'bash' } = details ?? {};
  const about =
    details &&
    `${oneLine(details.title)}, line ${details.line} of the page, ${byHand ? 'done by hand' : details.class}.`;
  return [
    '',
    `## ${timeOf(entry.at)} \`${oneLine(nameOf(entry))}\`: ${nameOutcome(entry)}`,
    ...(about === undefined ? [] : ['', about]),
    ...(reason === undefined ? [] : ['', oneLine(reason)]),
    ...fence(byHand ? 'text' : language.replaceAll(/[^\w+-]/g, ''), command),
    ...(output === '' ? [] : ['', 'Standard output:', ...fence('text', output)]),
    ...(stderr === '' ? [] : ['', 'Standard error:', ...fence('text', stderr)]),
  ];
}

/** Uses more backticks than any sequence in the text. */
function codeSpan(text: string): string {
  const mark = '`'.repeat(longestRun(text) + 1);
  const room = /^`|`$/.test(text) ? ' ' : '';
  return `${mark}${room}${text}${room}${mark}`;
}

function longestRun(text: string): number {
  return [...text.matchAll(/`+/g)].reduce((most, [run]) => Math.max(most, run.length), 0);
}

/** Uses a longer fence than any in the text. */
function fence(language: string, text: string): readonly string[] {
  const mark = '`'.repeat(Math.max(2, longestRun(text)) + 1);
  return [
    '',
    `${mark}${language}`,
    ...escapeControls(text.replaceAll('\r\n', '\n')).trimEnd().split('\n'),
    mark,
  ];
}

function timeOf(at: string): string {
  return at.slice(11, 19) + (at.endsWith('Z') ? '' : at.slice(-6));
}

function cell(text: string): string {
  return oneLine(text).replaceAll('|', '\\|');
}

function oneLine(text: string): string {
  return escapeControls(text).replaceAll(/\s*\n\s*/g, ' ');
}
