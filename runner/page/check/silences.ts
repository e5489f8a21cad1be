// Comments on a page that silence a check, with a reason: for the next block, or for the whole page.
//
//   <!-- runbook ignore check/only-exit-code: the tool prints nothing -->
//   <!-- runbook ignore-page check/missing-section: a page for the new hosts only -->
import { optionalCodes } from './optional-codes.ts';
import type { Violation } from './rule.ts';

interface Silence {
  readonly code: string;
  readonly reason: string;
  /** Line of the comment. */
  readonly line: number;
  /** Lines that it covers. */
  readonly from: number;
  readonly to: number;
}

const comment =
  /^\s*(?:>\s*)*<!--\s*runbook\s+(ignore|ignore-page)\s+([\w/-]+)\s*(?::\s*(.*?))?\s*-->\s*$/;
const fence = /^[\s>]*(?:[-+*]\s+|\d+[.)]\s+)?(`{3,}|~{3,})/;

/** Only `runbook check` looks for these, and it then applies their comments. */
const laterCodes = [
  'check/usage',
  'check/plain-command',
  'check/come-back',
  'check/required-key',
  'check/review-overdue',
];

/** Leaves out what is silenced, and reports comments without a reason or without an effect. */
export function applySilences(
  findings: readonly Violation[],
  lines: readonly string[],
  isKnown: (code: string) => boolean,
): readonly Violation[] {
  const silences = readSilences(lines).filter(
    ({ code }) => !Object.hasOwn(optionalCodes, code) && !laterCodes.includes(code),
  );
  return removeSilenced(findings, silences, isKnown);
}

/** The same for one optional check, whose comments count only where it has run. */
export function applyOwnSilences(
  findings: readonly Violation[],
  lines: readonly string[],
  code: string,
): readonly Violation[] {
  const silences = readSilences(lines).filter((each) => each.code === code);
  return removeSilenced(findings, silences, () => true);
}

function removeSilenced(
  findings: readonly Violation[],
  silences: readonly Silence[],
  isKnown: (code: string) => boolean,
): readonly Violation[] {
  const used = new Set<Silence>();
  const reasoned = silences.filter(({ reason }) => reason !== '');
  const left = findings.filter(({ code, span }) => {
    const silence = reasoned.find(
      (each) => each.code === code && span.line >= each.from && span.line <= each.to,
    );
    if (silence !== undefined) used.add(silence);
    return silence === undefined;
  });
  return [...left, ...silences.flatMap((silence) => diagnose(silence, used.has(silence), isKnown))];
}

function diagnose(
  { code, reason, line }: Silence,
  isUsed: boolean,
  isKnown: (code: string) => boolean,
): readonly Violation[] {
  const message = !isKnown(code)
    ? `Unexpected \`${code}\`, expected a check such as \`check/only-exit-code\``
    : reason === ''
      ? `Unexpected comment without a reason, expected \`${code}: the reason\``
      : isUsed
        ? undefined
        : `Unexpected comment: \`${code}\` finds nothing there, expected no comment`;
  if (message === undefined) return [];
  const span = { line, column: 1, endLine: line, endColumn: 2 };
  return [{ code: 'check/needless-silence', span, message }];
}

function readSilences(lines: readonly string[]): readonly Silence[] {
  let open: string | undefined;
  return lines.flatMap((text, index) => {
    // Inside a fence it is an example.
    const [, mark] = fence.exec(text) ?? [];
    if (open === undefined) open = mark;
    else if (mark?.startsWith(open)) open = undefined;
    if (open !== undefined) return [];
    const [, scope, code, reason = ''] = comment.exec(text) ?? [];
    if (scope === undefined || code === undefined) return [];
    const line = index + 1;
    const range =
      scope === 'ignore-page'
        ? { from: 1, to: lines.length }
        : { from: line, to: endOfBlock(lines, line) };
    return [{ code, reason, line, ...range }];
  });
}

/** Last line of the first block below a line. Further comments in between belong to the same block. */
function endOfBlock(lines: readonly string[], above: number): number {
  const isBlank = (line: number): boolean => (lines[line - 1] ?? '').trim() === '';
  let start = above + 1;
  while (start <= lines.length && (isBlank(start) || comment.test(lines[start - 1] ?? ''))) start++;
  const [, mark] = fence.exec(lines[start - 1] ?? '') ?? [];
  const isEnd = (line: number): boolean =>
    mark === undefined ? isBlank(line + 1) : (lines[line - 1] ?? '').includes(mark);
  let end = mark === undefined ? start : start + 1;
  while (end < lines.length && !isEnd(end)) end++;
  return end;
}
