// Formats a journal as Markdown for the post-mortem: who did what and when, and the results.
import { escapeControls } from '../model/escape-controls.ts';
import type { RowReport } from '../model/report.ts';
import type { JournalEntry } from './journal-entry.ts';
import { nameOf } from './step-place.ts';

export function journalMarkdown(entries: readonly JournalEntry[]): string {
  const [started] = entries;
  if (started?.kind !== 'started') throw new Error('a journal begins with `started`');
  const last = entries.at(-1) ?? started;
  const lines = [
    `# ${oneLine(started.title)}`,
    '',
    `- Page: \`${oneLine(started.page)}\`, SHA-256 \`${started.sha256}\``,
    `- Target: ${oneLine(started.target)}${started.practice ? ' (practice)' : ''}`,
    `- Operator: ${oneLine(started.who)} on ${oneLine(started.host)}`,
    `- From ${started.at} to ${last.at}`,
    `- Outcome: ${outcomeOf(entries)}`,
    '',
    '## Timeline',
    '',
    '| Time | What | Details |',
    '| --- | --- | --- |',
    ...entries.map((entry) => {
      const [what, details] = tellEntry(entry);
      return `| ${timeOf(entry.at)} | ${cell(what)} | ${cell(details)} |`;
    }),
    ...entries.flatMap((entry) => (entry.kind === 'finished' ? tellStep(entry) : [])),
  ];
  return `${lines.join('\n')}\n`;
}

function outcomeOf(entries: readonly JournalEntry[]): string {
  const ended = entries.findLast((entry) => entry.kind === 'ended' || entry.kind === 'resumed');
  if (ended?.kind !== 'ended') return 'not finished: the guide was killed or is still running';
  const { early } = ended;
  if (early !== undefined)
    return oneLine(
      `${early.kind === 'fail' ? 'gave up' : 'handed over'} at \`${early.step}\`: ${early.reason}`,
    );
  switch (ended.how) {
    case 'completed':
      return 'completed';
    case 'quit':
      return 'quit before the end';
    case 'interrupted':
      return 'interrupted';
  }
}

function tellEntry(entry: JournalEntry): readonly [what: string, details: string] {
  switch (entry.kind) {
    case 'started':
      return [entry.rollback === true ? 'started Rollback' : 'started', `by ${entry.who}`];
    case 'resumed':
      if (entry.undo) return ['started to undo', `by ${entry.who} on ${entry.host}`];
      return ['resumed', `by ${entry.who} on ${entry.host}, at step \`${entry.step}\``];
    case 'variable': {
      if (entry.scope === 'removed')
        return [`\`${entry.name}\` has no value`, 'its scope has ended'];
      const value = entry.value === undefined ? 'a secret' : codeSpan(entry.value);
      return [
        `\`${entry.name}\` = ${value}`,
        entry.scope ? 'an earlier value' : sources[entry.source],
      ];
    }
    case 'decided':
      return [
        `${choices[entry.choice]} \`${nameOf(entry)}\``,
        `${entry.reason ?? ''}${tellRow('chose', entry.row)}`,
      ];
    case 'finished': {
      const time = entry.byHand ? 'by hand' : `${Math.round(entry.durationMs)} ms`;
      const why = entry.reason === undefined ? '' : `: ${entry.reason}`;
      return [
        `\`${nameOf(entry)}\` **${entry.outcome}**`,
        `${time}${why}${tellRow('matched', entry.row)}`,
      ];
    }
    case 'ended':
      return ['ended', entry.how];
  }
}

function tellRow(verb: string, row: RowReport | undefined): string {
  return row === undefined ? '' : `; ${verb} ${row.when} → ${row.action}`;
}

const sources = {
  parameter: 'parameter',
  capture: 'captured from the output',
  operator: 'typed by the operator',
} as const;

const choices = {
  run: 'run',
  retry: 'run again',
  skip: 'skipped',
  leave: 'continued after',
  quit: 'quit at',
} as const;

function tellStep(entry: Extract<JournalEntry, { kind: 'finished' }>): readonly string[] {
  return [
    '',
    `## ${timeOf(entry.at)} \`${oneLine(nameOf(entry))}\`: ${entry.outcome}`,
    '',
    `${oneLine(entry.title)}, line ${entry.line} of the page, ${entry.byHand ? 'done by hand' : (entry.class ?? entry.risk)}.`,
    ...(entry.reason === undefined ? [] : ['', oneLine(entry.reason)]),
    ...fence(entry.byHand ? 'text' : 'bash', entry.code),
    ...(entry.stdout === '' ? [] : ['', 'Standard output:', ...fence('text', entry.stdout)]),
    ...(entry.stderr === '' ? [] : ['', 'Standard error:', ...fence('text', entry.stderr)]),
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
  return at.slice(11, 19);
}

function cell(text: string): string {
  return oneLine(text).replaceAll('|', '\\|');
}

function oneLine(text: string): string {
  return escapeControls(text).replaceAll(/\s*\n\s*/g, ' ');
}
