// Decides when pasted output must not lead on by itself, although the judge has accepted it. A browser sees neither an
// exit code nor where a paste has come from, so it asks the reader.
import { findErrorLine } from '../../judge/command-failure.ts';
import { findJudgedLines, hasWording } from '../../judge/judged-lines.ts';
import { listPlaceholders } from '../../judge/validate-value.ts';
import { expectedExitOf } from '../../model/exit-code.ts';
import { allSteps, findHeading, stepsBelow } from '../../model/outline.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import { usedNames } from '../../model/used-names.ts';
import { targetOf } from '../../plan/library.ts';
import type { Values } from '../../plan/walk/state.ts';
import { quoteWord } from './command.ts';
import { squeeze } from './echo.ts';
import type { Doubt } from './entries.ts';
import { readMoment } from './moment.ts';
import type { Offer } from './offer.ts';
import type { Paste } from './pasted-output.ts';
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
  const line = findErrorLine(step.code, unread);
  if (line !== undefined) return { kind: 'error', found: line };
  // The command above the output and the prompt below it show that all of it is there, and which values it is about.
  if (paste.isWhole) return findOtherValue(judged);
  return (
    findOtherValue(judged) ??
    findOtherAlert(replay, judged) ??
    findOtherMoment(replay, judged) ??
    findCutValue(replay, judged) ??
    findOtherSubject(replay, judged) ??
    findOtherLink(judged) ??
    findUnnamedSubject(judged) ??
    findUnnamedAlert(replay, judged) ??
    (acceptsAnything(step, row) ? { kind: 'unrecognized' } : undefined)
  );
}

/** Returns whether words of the page have matched, and not only placeholders. */
function isRecognized({ decision, expectations }: Step, row: number | undefined): boolean {
  if (decision?.rows[row ?? -1]?.when.kind === 'lines') return true;
  return expectations.some((each) =>
    each.kind === 'text' ? each.lines.some(hasWording) : 'stream' in each && each.kind !== 'absent',
  );
}

/** Returns what a change has printed below the last line of its sample. A run would see from the exit code if that is an error. */
function findAftermath({ step, offer, paste }: Judged): string {
  if (step.decision || !isChange(step) || expectedExitOf(step) !== 0) return '';
  const lines = paste.output.split('\n');
  const last = Math.max(...findJudgedLines(step, lines, offer.values));
  return last < 0 ? '' : lines.slice(last + 1).join('\n');
}

/** Returns whether the step would have ended in this way for almost any output. */
function acceptsAnything({ decision, expectations }: Step, row: number | undefined): boolean {
  if (decision !== undefined) return decision.rows[row ?? -1]?.when.kind === 'anything';
  const ofOutput = expectations.filter((each) => 'stream' in each);
  return ofOutput.length > 0 && ofOutput.every(({ kind }) => kind === 'absent');
}

/** A selection that begins above the command shows the values with which it has run. */
function findOtherValue({ offer, paste }: Judged): Doubt | undefined {
  const copied = offer.command.text.split('\n').map(squeeze);
  for (const [name, expected] of Object.entries(offer.values)) {
    const assignment = new RegExp(`^(?:(?:export )?${name}=|\\\\set ${name} )([^$]+)$`);
    const line = paste.typed.findLast((each) => assignment.test(each)) ?? '';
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

/** The command asks about a node, and its other rows name one. An answer such as `No problem found on db-c` must name this one. */
function findUnnamedSubject({ step, offer, paste, row = -1 }: Judged): Doubt | undefined {
  const rows = step.decision?.rows ?? [];
  const chosen = rows[row];
  if (chosen?.when.kind !== 'lines' || chosen.action !== 'continue' || chosen.link?.page)
    return undefined;
  const lines = paste.output.split('\n');
  const words = [...findJudgedLines(step, lines, offer.values, row)].flatMap((at) =>
    listWords(lines[at] ?? ''),
  );
  for (const name of usedNames(step)) {
    const expected = offer.values[name];
    const isNamed =
      chosen.captures.length === 0 && rows.some(({ captures }) => captures.includes(name));
    if (expected !== undefined && isNamed && !words.includes(expected))
      return { kind: 'unnamed', name, expected };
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

/** The row leads to a destructive step, and nothing shows that the output is about the alert that the command has asked about. */
function findUnnamedAlert({ library }: Replay, judged: Judged): Doubt | undefined {
  const { file, step, offer, paste, row = -1 } = judged;
  const chosen = step.decision?.rows[row];
  const [expected] = listAlerts(library, offer.command.text);
  if (chosen === undefined || chosen.action === 'stop' || expected === undefined) return undefined;
  if (listAlerts(library, paste.output).length > 0) return undefined;
  const page = targetOf(library.getPage(file), chosen, library);
  if (page === undefined) return undefined;
  const heading = findHeading(page, chosen.link?.anchor ?? '');
  const steps = heading ? stepsBelow(page, heading) : allSteps(page);
  return steps.some((each) => classOf(each) === 'destructive')
    ? { kind: 'unnamed', name: 'ALERT', expected }
    : undefined;
}

function listAlerts({ alerts }: Replay['library'], text: string): readonly string[] {
  return text.split(/\W+/).filter((word) => alerts.has(word));
}

/** A destructive step uses a moment, and the lines by which this one was judged have only other times. */
function findOtherMoment({ library }: Replay, judged: Judged): Doubt | undefined {
  const { file, step, offer, paste, row } = judged;
  const lines = paste.output.split('\n');
  const deciding = [...findJudgedLines(step, lines, offer.values, row)].map((at) => lines[at]);
  const times = deciding.join('\n').match(/\d{4}-\d\d-\d\dT[\d:.]+Z/g) ?? [];
  const [found] = times;
  for (const [name, expected] of Object.entries(offer.values)) {
    const ms = readMoment(expected);
    if (found === undefined || ms === undefined) continue;
    if (times.some((time) => Math.abs(Date.parse(time) - ms) < 1000)) continue;
    if (isAtStake(name, [library.getPage(file)]))
      return { kind: 'other-value', name, found, expected };
  }
  return undefined;
}

/** A paste that ends in a captured value may have lost its last characters, so that `kv12` is `kv1`. */
function findCutValue({ library }: Replay, judged: Judged): Doubt | undefined {
  const { file, step, offer, paste, row, captured } = judged;
  const lines = paste.output.split('\n');
  if (paste.hasLineEnd || !findJudgedLines(step, lines, offer.values, row).has(lines.length - 1))
    return undefined;
  // A row may lead to any page.
  const pages = step.decision ? [...library.pages.values()] : [library.getPage(file)];
  const [, found] =
    Object.entries(captured).find(
      ([name, value]) => paste.output.endsWith(value) && isAtStake(name, pages),
    ) ?? [];
  return found === undefined ? undefined : { kind: 'cut', found };
}

/** Returns whether a destructive step uses the variable. Correct output can raise a doubt too, so only those are worth one. */
function isAtStake(name: string, pages: readonly Runbook[]): boolean {
  return pages
    .flatMap(allSteps)
    .some((step) => classOf(step) === 'destructive' && usedNames(step).includes(name));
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

/** Returns the variables that the step expects in its output, but whose values are nowhere in it. */
export function listUnmentioned(step: Step, output: string, values: Values): Values {
  const names = listPlaceholders(step).flatMap(({ equals }) =>
    equals === undefined || equals.kind === 'literal' ? [] : equals.name,
  );
  const words = listWords(output);
  const isMissing = (value: string) => /^[\w.-]+$/.test(value) && !words.includes(value);
  return Object.fromEntries(
    Object.entries(values).filter(([name, value]) => names.includes(name) && isMissing(value)),
  );
}

/** An address such as `db-a:7432/health` is one word, but the full stop after it is not part of it. */
function listWords(text: string): readonly string[] {
  return text.split(/[^\w.:/@-]+/).map((word) => word.replace(/[.:]+$/, ''));
}
