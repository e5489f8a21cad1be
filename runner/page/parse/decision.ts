// Reads a table as a decision: `| If it reports | … | Then |`.
import type { PhrasingContent } from 'mdast';
import type { Decision, DecisionRow } from '../../model/decision.ts';
import type { Section, Step } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { Table, TableRow } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import { textOf } from './markdown.ts';
import { splitPlaceholders } from './placeholder.ts';
import { readAction } from './row-action.ts';

type Lines = Extract<DecisionRow['when'], { kind: 'lines' }>['lines'];

const ifHeader =
  /^if (?:(?:it|the (?:output|command)) (?:reports|prints|shows|says|contains)|the answer is)$/i;

/** Matches the other plain ways to say it, such as `If you see` and `When it returns`. */
const seenHeader =
  /^(?:if|when) (?:you (?:see|get)|(?:it|the (?:output|command|result)) (?:reports|prints|shows|says|contains|returns|is))[:…]?$/i;

const conditionHeader = /^(?:if|when)\b|\b(?:output|result|answer|prints|reports|shows|says)\b/i;
const actionHeader = /^(?:then|action|next|do|go to|what to do|remedy|fix)\b/i;
const bareAction = /^\P{L}*(stop|escalate|continue)(?:$|\s*[:.,;!]| (?:with|here|and)\b)/iu;

/** How far a table is from the step above it: directly below, after some text, or in another section. */
export type Distance = 'adjacent' | 'near' | 'far';

/** `lookalike`: a reader would follow it as a decision, but its header is another one. */
export function classifyTable(
  table: Table,
  distance: Distance,
): 'decision' | 'lookalike' | 'plain' {
  const [first, last] = readHeader(table);
  if (ifHeader.test(first) && /^then$/i.test(last)) return 'decision';
  // Tables that only explain have the other headers too, so their rows must show that they decide.
  if (!readsAsDecision(table, distance)) return 'plain';
  return seenHeader.test(first) && actionHeader.test(last) ? 'decision' : 'lookalike';
}

/** Returns the titles of the first and the last column. */
function readHeader({ rows: [header] }: Table): readonly [string, string] {
  const [first = '', ...others] = header?.contents.map(joinText) ?? [];
  return [first, others.at(-1) ?? ''];
}

function readsAsDecision(table: Table, distance: Distance): boolean {
  const { rows } = table;
  const [first, last] = readHeader(table);
  const texts = rows.map(({ contents }) => contents.map(joinText));
  const words = new Set(
    texts.flatMap((cells) =>
      cells.slice(1).flatMap((cell) => bareAction.exec(cell)?.[1]?.toLowerCase() ?? []),
    ),
  );
  if (words.has('continue') && words.size > 1) return true;
  if (distance === 'far') return false;
  const isConditional = conditionHeader.test(first) || actionHeader.test(last);
  const outputs = rows.filter(({ cells }) => cells[0]?.includes('`'));
  if (words.size > 0 && (isConditional || outputs.length > 0)) return true;
  const leads = outputs.some(({ cells }) => /\]\((?!\w+:)/.test(cells.at(-1) ?? ''));
  return leads && isConditional && distance === 'adjacent';
}

function joinText(nodes: readonly PhrasingContent[]): string {
  return nodes.map(textOf).join('').trim();
}

/** Rows with a mistake are reported and left out. */
export function readDecision(table: Table, report: Report): Decision {
  const [header, ...rows] = table.rows;
  if (header !== undefined && rows.length === 0)
    report('parse/decision-row', header.span, 'Unexpected decision without a row, expected one');
  const fits = ({ cells, span }: TableRow): boolean => {
    const most = header?.cells.length ?? 0;
    if (cells.length <= most) return true;
    report(
      'parse/decision-row',
      span,
      `Unexpected row with ${cells.length} cells, expected ${most}: readers would not see its action`,
      'write a pipe inside a cell as `\\|`, also between backticks',
    );
    return false;
  };
  return {
    span: table.span,
    rows: rows.filter(fits).flatMap((row) => readRow(row, table.definitions, report) ?? []),
  };
}

/** Marks each decision, because a row may lead to a page whose front matter says something else. */
export function allowOneTry(sections: readonly Section[]): readonly Section[] {
  const mark = (step: Step): Step =>
    step.decision ? { ...step, decision: { ...step.decision, isTriedOnce: true } } : step;
  return sections.map((section) => ({ ...section, steps: section.steps.map(mark) }));
}

function readRow(written: TableRow, definitions: Table['definitions'], report: Report) {
  const { cells, contents, span } = written;
  const when = readWhen(written, report);
  const then = readAction(contents.slice(1).at(-1) ?? [], definitions);
  if ('message' in then) report('parse/decision-row', span, then.message, then.hint);
  if (when === undefined || 'message' in then) return undefined;
  const names = (when.kind === 'lines' ? when.lines : []).flatMap(({ pieces }) =>
    pieces.flatMap((piece) => (typeof piece === 'string' ? [] : (piece.capture ?? []))),
  );
  const row: DecisionRow = { when, ...then, captures: [...new Set(names)], cells, span };
  return row;
}

function readWhen(
  { cells: [cell = ''], contents: [nodes = []], span }: TableRow,
  report: Report,
): DecisionRow['when'] | undefined {
  const words = joinText(nodes).replace(/\.$/, '');
  const codes = flatten(nodes).flatMap((node) =>
    node.type === 'inlineCode' ? [node.value.trim().replaceAll(/\s+/g, ' ')] : [],
  );
  if (codes.length === 0 && /^(?:anything|something) else$/i.test(words))
    return { kind: 'anything' };
  if (codes.length === 0 && /^(?:nothing|no output)$/i.test(words)) return { kind: 'nothing' };
  if (codes.length === 0 && /^no answer$/i.test(words)) return { kind: 'no-answer' };
  if (codes.length === 0 && /^still the same$/i.test(words)) return { kind: 'same' };
  if (codes.length === 0 && /^another known cause$/i.test(words)) return { kind: 'shared' };
  // `not` and `and` would be read by a person and ignored by a run.
  const between = cell.replaceAll(/(`+).*?\1/g, ' ').replaceAll(/\bor\b|[,*_]/g, ' ');
  if (codes.length > 0 && !codes.includes('') && between.trim() === '')
    return { kind: 'lines', lines: codes.map((code) => readLine(code, span, report)) };
  report(
    'parse/decision-row',
    span,
    `Unexpected condition \`${words}\`, expected output in backticks, \`nothing\`, \`no answer\`, \`still the same\`, \`another known cause\` or \`anything else\``,
    'join alternatives with commas or `or`; explain in a column between the condition and `Then`',
  );
  return undefined;
}

function readLine(source: string, row: SourceSpan, report: Report): Lines[number] {
  const { pieces, problems } = splitPlaceholders(source);
  for (const { code, message, hint } of problems) report(code, row, message, hint);
  const plain = pieces.map((piece) => (piece.kind === 'literal' ? piece.text : piece.placeholder));
  return { kind: 'pieces', pieces: plain, line: row.line, source };
}

function flatten(nodes: readonly PhrasingContent[]): readonly PhrasingContent[] {
  return nodes.flatMap((node) => [node, ...('children' in node ? flatten(node.children) : [])]);
}
