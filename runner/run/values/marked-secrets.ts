// Finds what a step's table or sample calls a secret in all of its output, not only in the line that was matched.

import { findAllInLine } from '../../judge/matchers/find-in-line.ts';
import type { PiecesLine } from '../../judge/matchers/line-shape.ts';
import { collapseBlanks, listPrintedLines, renderLines } from '../../judge/matchers/shown-lines.ts';
import { decode } from '../../judge/printable.ts';
import { looksGenerated, namesSecret } from '../../mask/names.ts';
import type { Expectation, JsonPattern, Placeholder } from '../../model/expectation.ts';
import type { Observation } from '../../model/observation.ts';
import { placeholdersOf } from '../../model/placeholders.ts';
import type { Step } from '../../model/runbook.ts';
import type { Verdict } from '../../model/verdict.ts';

type Pieces = PiecesLine['pieces'];

export interface OtherSecrets {
  /** To be masked from now on. */
  readonly values: readonly string[];
  /** Whether the output may contain a secret besides these. */
  readonly isIncomplete: boolean;
}

const mostValues = 200;

export function findOtherSecrets(
  { decision, expectations }: Step,
  { stdout, stderr }: Observation,
  { outcome, captured }: Verdict,
): OtherSecrets {
  const rows = (decision?.rows ?? [])
    .flatMap(({ when }) => (when.kind === 'lines' ? when.lines : []))
    .map(({ pieces }) => pieces);
  // The output of a sample that does not match is withheld anyway.
  const samples = (outcome === 'pass' ? expectations : []).flatMap((each) =>
    listSampleLines(each, false),
  );
  const isInTable = rows.flat().some(isSecret);
  const cues = [...rows, ...samples].flatMap(listCues);
  if (cues.length === 0 && !isInTable) return { values: [], isIncomplete: false };
  const printed = [stdout, stderr]
    .map(decode)
    .flatMap((text) => [...renderLines(text), ...listPrintedLines(text)]);
  const lines = [...new Set(printed.map(collapseBlanks))];
  // A word that the page spells out, as in `token expired`, is no secret.
  const spelled = [...rows, ...samples].flat().filter((piece) => typeof piece === 'string');
  const marks = [...rows.flat(), ...expectations.flatMap(placeholdersOf)].filter(isSecret);
  const masked = marks.flatMap(({ capture = '' }) => captured[capture] ?? []);
  const known = new Set([...masked, ...spelled.join(' ').split(/\s+/)]);
  const found = [
    ...new Set(cues.flatMap((cue) => lines.flatMap((line) => findValues(cue, line)))),
  ].filter((value) => !known.has(value));
  const values = found.filter(canMask).slice(0, mostValues);
  const explained = new Set([...known, ...values, ...Object.values(captured)].flatMap(listTokens));
  // A row that is nothing but a secret does not say where to look.
  const isBare =
    rows.some((row) => row.some(isSecret) && listCues(row).length === 0) &&
    lines.some((line) => line.split(' ').some((word) => word !== '' && !known.has(word)));
  const isDoubtful =
    outcome !== 'pass' ||
    isBare ||
    lines.flatMap(listTokens).some((token) => !explained.has(token));
  return { values, isIncomplete: values.length < found.length || (isInTable && isDoubtful) };
}

/**
 * Returns what the step would have captured under the name of a secret. A sample that fails on another line captures
 * nothing, and its diff would show the value.
 */
export function findNamedCaptures(
  { expectations }: Step,
  { stdout, stderr }: Observation,
): readonly (readonly [name: string, value: string])[] {
  const samples = expectations.flatMap((each) => listSampleLines(each, true));
  return samples.flatMap((pieces) =>
    pieces.flatMap((piece, at) => {
      if (typeof piece === 'string' || !namesSecret(piece.capture ?? '')) return [];
      const marked = pieces.with(at, { source: piece.source, type: 'secret' });
      const [cue = [{ ...piece, capture: 'SECRET' }]] = listCues(marked);
      return [stdout, stderr]
        .flatMap((bytes) => renderLines(decode(bytes)))
        .flatMap((line) => findValues(cue, collapseBlanks(line)))
        .filter(looksGenerated)
        .slice(0, mostValues)
        .map((value) => [piece.capture ?? '', value] as const);
    }),
  );
}

/** Of a JSON sample, these are the members of repeated objects, or all members. */
function listSampleLines(expectation: Expectation, hasAllMembers: boolean): readonly Pieces[] {
  if (expectation.kind === 'json') return listMembers(expectation.pattern, hasAllMembers);
  if (expectation.kind !== 'text') return [];
  return expectation.lines.flatMap((line) => ('pieces' in line ? [line.pieces] : []));
}

function isSecret(piece: string | Placeholder): piece is Placeholder {
  return typeof piece !== 'string' && piece.type === 'secret';
}

/** For each secret, the line up to it without conditions: `token <secret> valid` also finds an expired token. */
function listCues(pieces: Pieces): readonly Pieces[] {
  const hasText = (part: Pieces): boolean =>
    part.some((piece) => typeof piece === 'string' && piece.trim() !== '');
  const loose = pieces.map((piece): string | Placeholder =>
    typeof piece === 'string'
      ? collapseBlanks(piece)
      : { source: piece.source, type: piece.equals ? 'any' : piece.type },
  );
  return loose.flatMap((piece, at) => {
    if (!isSecret(piece)) return [];
    const [before, after] = [loose.slice(0, at), loose.slice(at + 1)];
    const [next] = after;
    const attached = typeof next === 'string' ? (/^\S/.exec(next) ?? []) : [];
    const cue = [
      ...before,
      { ...piece, capture: 'SECRET' },
      ...(hasText(before) ? attached : after),
    ];
    return hasText(cue) ? [cue] : [];
  });
}

/** The secret members of objects in an array that has further elements, as lines. */
function listMembers(
  pattern: JsonPattern | { readonly kind: 'rest' },
  isRepeated: boolean,
): readonly Pieces[] {
  if (pattern.kind === 'array') {
    const isOpen = isRepeated || pattern.items.some(({ kind }) => kind === 'rest');
    return pattern.items.flatMap((item) => listMembers(item, isOpen));
  }
  if (pattern.kind !== 'object') return [];
  return pattern.members.flatMap(([key, value]) =>
    value.kind === 'placeholder' && isRepeated
      ? [':', ': ', ' : '].map((colon) => [`"${key}"${colon}"`, value.placeholder, '"'])
      : listMembers(value, isRepeated),
  );
}

function findValues(pieces: Pieces, line: string): readonly string[] {
  const values: string[] = [];
  for (const captured of findAllInLine({ pieces }, line, {}, false)) {
    values.push(...captured.map(([, value]) => value));
    if (values.length > mostValues) break;
  }
  return values;
}

/** A short word would also be masked in much other text. */
function canMask(value: string): boolean {
  return value.length >= (/\d/.test(value) ? 6 : 8);
}

/** The parts of a text that look generated. */
function listTokens(text: string): readonly string[] {
  return (text.match(/[\w+-]{8,}/g) ?? []).filter(
    (word) => word.length >= 16 || (/\d/.test(word) && !/^\d{4}-\d\d-\d\d/.test(word)),
  );
}
