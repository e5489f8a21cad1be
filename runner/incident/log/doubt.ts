// Decides when pasted output must not lead on by itself, although the judge has accepted it. It names only what the paste
// shows for certain: another command, another value or an error. Whether a paste is whole or new, a browser cannot know.
import { findErrorLine } from '../../judge/command-failure.ts';
import { findJudgedLines, hasWording } from '../../judge/judged-lines.ts';
import { expectedExitOf } from '../../model/exit-code.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import { usedNames } from '../../model/used-names.ts';
import type { Values } from '../../plan/walk/state.ts';
import { quoteWord } from './command.ts';
import { squeeze } from './echo.ts';
import type { Doubt } from './entries.ts';
import type { Offer } from './offer.ts';
import type { Paste } from './pasted-output.ts';
import { commandEnd } from './psql-command.ts';
import type { Replay } from './replay.ts';

interface Judged {
  readonly file: string;
  readonly step: Step;
  readonly offer: Offer;
  readonly paste: Paste;
  readonly row: number | undefined;
  readonly captured: Values;
}

/** Returns the reason to ask the reader about output that has not failed, if there is one. */
export function findDoubt(replay: Replay, judged: Judged): Doubt | undefined {
  const { step, paste, row } = judged;
  if (paste.otherCommand !== undefined) return { kind: 'other-command', found: paste.otherCommand };
  // The first run of a change may have done what the last one no longer shows.
  if (paste.runs > 1 && classOf(step) !== 'read-only') return { kind: 'repeated' };
  const unread = isRecognized(step, row) ? findAftermath(judged) : paste.output;
  const line = findErrorLine(step.code, unread) ?? findBreak(judged);
  if (line !== undefined) return { kind: 'error', found: line };
  // The command above the output and the prompt below it show that all of it is there, and which values it is about.
  if (paste.isWhole) return findOtherValue(judged);
  return (
    findOtherValue(judged) ??
    findOtherAlert(replay, judged) ??
    findOtherSubject(replay, judged) ??
    findOtherLink(judged)
  );
}

/** Returns whether words of the page have matched, and not only placeholders. */
function isRecognized({ decision, expectations }: Step, row: number | undefined): boolean {
  if (decision?.rows[row ?? -1]?.when.kind === 'lines') return true;
  return expectations.some((each) =>
    each.kind === 'text' ? each.lines.some(hasWording) : 'stream' in each && each.kind !== 'absent',
  );
}

/** Matches what a terminal shows for Ctrl-C, and what ssh says when it loses its connection. */
const brokenOff =
  /^\^C|\^C$|^(?:Connection (?:to \S+ )?closed by remote host|Connection (?:closed|reset) by \S+ port \d+$|Read from remote host |client_loop: send disconnect|Timeout, server \S+ not responding)/;

/** Returns the line that shows that the command has not come to its end, unless the page expects that line. */
function findBreak({ step, offer, paste, row }: Judged): string | undefined {
  const lines = paste.output.split('\n');
  const expected = findJudgedLines(step, lines, offer.values, row);
  return lines.find((line, at) => brokenOff.test(line) && !expected.has(at));
}

/** Returns what a change has printed below the last line of its sample. A run would see from the exit code if that is an error. */
function findAftermath({ step, offer, paste }: Judged): string {
  if (step.decision || !isChange(step) || expectedExitOf(step) !== 0) return '';
  const lines = paste.output.split('\n');
  const last = Math.max(...findJudgedLines(step, lines, offer.values));
  return last < 0 ? '' : lines.slice(last + 1).join('\n');
}

/** A selection that begins above the command shows the values with which it has run. */
function findOtherValue({ offer, paste }: Judged): Doubt | undefined {
  const copied = offer.command.text.split('\n').map(squeeze);
  const typed = paste.typed.map((line) => line.split(` ${commandEnd}`, 1)[0] ?? '');
  for (const [name, expected] of Object.entries(offer.values)) {
    const assignment = new RegExp(`^(?:(?:export )?${name}=|\\\\set ${name} )([^$]+)$`);
    const line = typed.findLast((each) => assignment.test(each)) ?? '';
    const [, found] = copied.includes(squeeze(line)) ? [] : (assignment.exec(line) ?? []);
    if (found !== undefined && squeeze(found) !== squeeze(quoteWord(expected)))
      return { kind: 'other-value', name, found, expected };
  }
  return undefined;
}

/** A diagnosis prints links to its fixes, such as `…/?NODE=db-b#restart`, which say what it is about. */
function findOtherLink({ offer, paste, captured }: Judged): Doubt | undefined {
  for (const [name, expected] of Object.entries(offer.values)) {
    const linked = Array.from(
      paste.output.matchAll(new RegExp(`https?://\\S+[?&]${name}=([^&#\\s]+)#`, 'g')),
      ([, value]) => value,
    );
    const [found] = linked;
    if (found === undefined || name in captured) continue;
    if (!linked.includes(encodeURIComponent(expected)))
      return { kind: 'other-value', name, found, expected };
  }
  return undefined;
}

/** The command asks about an alert, and the output names only another. */
function findOtherAlert({ library }: Replay, { offer, paste }: Judged): Doubt | undefined {
  const asked = listAlerts(library, offer.command.text);
  const named = listAlerts(library, paste.output);
  const [[expected], [found]] = [asked, named];
  if (expected === undefined || found === undefined) return undefined;
  if (named.some((alert) => asked.includes(alert))) return undefined;
  return { kind: 'other-value', name: 'ALERT', found, expected };
}

function listAlerts({ alerts }: Replay['library'], text: string): readonly string[] {
  return text.split(/\W+/).filter((word) => alerts.has(word));
}

/** Later commands would act on another node or release, say, than the one that the reader has given. */
function findOtherSubject(
  { library, incident, visits }: Replay,
  { file, step, offer, captured }: Judged,
): Doubt | undefined {
  for (const { name, default: usual, pattern } of library.getPage(file).runbook?.parameters ?? []) {
    const found = captured[name];
    const expected = offer.cursor.variables[name];
    if (found === undefined || expected === undefined) continue;
    if (found === expected || found === incident.values[name]) continue;
    // A default, or a word that the pattern spells out, such as `newest`, names nothing in particular.
    if (expected === usual || pattern?.split('|').includes(expected)) continue;
    // A diagnosis of all nodes names the next one, once the reader has dealt with the first.
    const isDealtWith = visits.some(
      ({ entry }) =>
        entry.kind === 'result' && entry.outcome === 'pass' && entry.captured?.[name] === expected,
    );
    if (isDealtWith && !usedNames(step).includes(name)) continue;
    return { kind: 'other-subject', name, found, expected };
  }
  return undefined;
}
