// Says in a reader's words why pasted output is not as expected. The judge's own messages quote the page's source.
import type { PastedVerdict } from '../../judge/judge-pasted.ts';
import { hasWording } from '../../judge/judged-lines.ts';
import { matchLine } from '../../judge/matchers/match-line.ts';
import { unset } from '../../judge/matchers/placeholder.ts';
import { findRowInLine } from '../../judge/matchers/row-line.ts';
import { quoteValue } from '../../judge/printable.ts';
import { listPlaceholders } from '../../judge/validate-value.ts';
import { describeCondition } from '../../model/describe-condition.ts';
import type { Placeholder, TextLine, ValueType } from '../../model/expectation.ts';
import { operandsOf } from '../../model/placeholders.ts';
import type { Step } from '../../model/runbook.ts';
import type { Mismatch } from '../../model/verdict.ts';
import type { Values } from '../../plan/walk/state.ts';
import type { Paste } from './pasted-output.ts';

type PiecesLine = Extract<TextLine, { kind: 'pieces' }>;

const nouns: Readonly<Record<ValueType, string>> = {
  any: 'some text',
  string: 'some text',
  word: 'a word',
  integer: 'a whole number',
  number: 'a number',
  boolean: 'true or false',
  timestamp: 'a time',
  duration: 'a duration',
  bytes: 'a size',
  percent: 'a percentage',
  list: 'a list',
  secret: 'a secret',
};

/** Returns a sentence for each problem that the judge has found. */
export function explainMismatch(
  step: Step,
  { output, runs, otherCommand }: Paste,
  values: Values,
  { problems, mismatches }: Required<Pick<PastedVerdict, 'problems' | 'mismatches'>>,
): readonly string[] {
  if (problems.length === 0) return [];
  if (runs === 0 && otherCommand !== undefined)
    return [`This is the output of ${quoteValue(otherCommand)}, and not of this step's command`];
  const messages = mismatches.length > 0 ? mismatches.map(describeMismatch) : problems;
  const reworded = messages.map((message) => reword(message, step, values));
  const other = findOtherValue(step, output.split('\n'), values);
  if (other === undefined) return reworded;
  // A refusal has a reason of its own, and any other message would only say the same again.
  const refusals = reworded.filter((text) =>
    step.refusals?.some((start) => text.startsWith(start)),
  );
  return [other, ...refusals];
}

/** Finds a line of a sample or of a row that the output has, but with another value in the place of a variable. */
function findOtherValue(
  { expectations, decision }: Step,
  lines: readonly string[],
  values: Values,
): string | undefined {
  const samples = expectations.flatMap((each) => (each.kind === 'text' ? each.lines : []));
  const rows = (decision?.rows ?? []).flatMap(({ when }) =>
    when.kind === 'lines' ? when.lines : [],
  );
  for (const wanted of [...samples, ...rows]) {
    if (wanted.kind !== 'pieces' || !hasWording(wanted)) continue;
    const read = (pattern: PiecesLine, line: string) => {
      const result = (rows.includes(wanted) ? findRowInLine : matchLine)(pattern, line, values);
      return 'captured' in result ? [result.captured] : [];
    };
    if (lines.some((line) => read(wanted, line).length > 0)) continue;
    const open = { ...wanted, pieces: wanted.pieces.map((piece) => openPiece(piece, values)) };
    const [captured = []] = lines.flatMap((line) => read(open, line));
    const [name = '', found] =
      captured.find(([name, text]) => isCompared(wanted, name) && text !== values[name]) ?? [];
    if (found !== undefined)
      return `This output is for ${quoteValue(found)}, and you have chosen ${quoteValue(values[name] ?? '')} as ${name}`;
  }
  return undefined;
}

function isCompared({ pieces }: PiecesLine, name: string): boolean {
  return pieces.some((piece) => typeof piece !== 'string' && nameCompared(piece) === name);
}

function nameCompared({ equals }: Placeholder): string | undefined {
  return equals?.kind === 'variable' ? equals.name : undefined;
}

/** Turns `<$NODE>` into a placeholder that captures whatever stands in its place. */
function openPiece(piece: string | Placeholder, values: Values): string | Placeholder {
  if (typeof piece === 'string') return piece;
  const capture = nameCompared(piece);
  if (capture === undefined || values[capture] === undefined) return piece;
  return { type: values[capture].includes(' ') ? 'any' : 'word', capture, source: piece.source };
}

/** Returns a sentence without the syntax of jq filters and regular expressions. */
function describeMismatch({ expectation, message }: Mismatch): string {
  if (expectation === 'regex') return 'The output does not match the exact condition';
  if (expectation === 'jq') return 'The output does not pass a filter of the exact condition';
  return message;
}

/** Replaces the syntax of placeholders in a message. */
function reword(message: string, step: Step, values: Values): string {
  const placeholders = listPlaceholders(step);
  const unknown = placeholders
    .flatMap((each) =>
      operandsOf(each).filter((operand) => message.includes(unset(operand, each.source))),
    )
    .at(0);
  if (unknown?.kind === 'variable')
    return `The page needs a value for ${unknown.name} in order to check this output`;
  let text = message;
  for (const placeholder of placeholders) {
    const value = values[nameCompared(placeholder) ?? '']?.replaceAll('`', "'");
    const alone = value === undefined ? describeValue(placeholder, values) : `\`${value}\``;
    text = text
      .replaceAll(`\`${placeholder.source}\``, () => alone)
      .replaceAll(placeholder.source, () => value ?? '…');
  }
  return text;
}

/** Says what a placeholder accepts, as in "a number below 5". */
function describeValue({ type, condition }: Placeholder, values: Values): string {
  if (condition === undefined) return nouns[type];
  const limit = describeCondition(condition)
    .replaceAll(/\$(\w+)/g, (_, name: string) => values[name] ?? name)
    .replace(/^at /, 'of at ');
  return `${nouns[type]} ${limit}`;
}
