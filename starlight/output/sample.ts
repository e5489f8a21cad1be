// Draws an expectation as the output that it describes, with a readable mark for each placeholder. Returns HTML.
import type { JsonPattern, Placeholder, Step } from '../../runner/index.ts';
import { useHtmlLabels } from '../labels/html.ts';
import { outputLabels } from '../labels/output.ts';
import { english, type Wording } from '../labels/translate.ts';
import { escapeHtml } from '../text/html.ts';

/** Empty if the step has no sample of text or JSON. */
export function sampleOf({ expectations }: Step, wording = english): string {
  return expectations
    .flatMap((expectation) => {
      if (expectation.kind === 'json') return sampleJson(expectation.pattern, wording, '');
      if (expectation.kind !== 'text') return [];
      return expectation.lines.map((line) =>
        line.kind === 'pieces' ? sampleLine(line.pieces, wording) : gap('…'),
      );
    })
    .join('\n');
}

export function sampleLine(pieces: readonly (string | Placeholder)[], wording = english): string {
  return pieces
    .map((piece) => (typeof piece === 'string' ? escapeHtml(piece) : mark(piece, wording)))
    .join('');
}

/** In a sentence or a table, an ellipsis stands for text that does not matter. */
export function elide(piece: string | Placeholder): string | Placeholder {
  if (typeof piece === 'string' || piece.capture || piece.equals || piece.condition) return piece;
  return ['any', 'string', 'word'].includes(piece.type) ? '…' : piece;
}

/** The page's script replaces `text` by the reader's own value of the variable. */
export function valueMark(name: string, text = name): string {
  return `<var data-value-of="${escapeHtml(name)}">${escapeHtml(text)}</var>`;
}

export function gap(text: string): string {
  return `<span class="gap">${text}</span>`;
}

function mark({ type, capture, equals, condition }: Placeholder, wording: Wording): string {
  if (equals !== undefined) return operand(equals);
  const noun = capture ?? useHtmlLabels(outputLabels, wording)(`mark.${type}`);
  if (condition === undefined) return `<var>${noun}</var>`;
  const limit =
    condition.kind === 'between'
      ? `${operand(condition.low)} and ${operand(condition.high)}`
      : operand(condition.operand);
  const tolerance = condition.kind === 'near' ? ` ± ${escapeHtml(condition.tolerance.text)}` : '';
  return `<var>${noun}, ${condition.kind.replace('-', ' ')} ${limit}${tolerance}</var>`;
}

function operand(value: NonNullable<Placeholder['equals']>): string {
  return value.kind === 'literal' ? escapeHtml(value.text) : valueMark(value.name);
}

/** Without `indent`, on one line. */
export function sampleJson(
  pattern: JsonPattern | { readonly kind: 'rest' },
  wording = english,
  indent?: string,
): string {
  const inner = indent === undefined ? undefined : `${indent}  `;
  switch (pattern.kind) {
    case 'rest':
      return gap('…');
    case 'literal':
      return escapeHtml(pattern.source ?? JSON.stringify(pattern.value));
    case 'placeholder':
      return mark(pattern.placeholder, wording);
    case 'array':
      return `[${pattern.items.map((item) => sampleJson(item, wording, indent)).join(', ')}]`;
    case 'object': {
      const members = pattern.members.map(
        ([key, value]) =>
          `${escapeHtml(JSON.stringify(key))}: ${sampleJson(value, wording, inner)}`,
      );
      return inner === undefined
        ? `{${members.join(', ')}}`
        : `{\n${inner}${members.join(`,\n${inner}`)}\n${indent}}`;
    }
  }
}
