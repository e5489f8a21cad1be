// Adds to a table those rows of its shared table that are no known cause: the all-clear, and the answer for which there is
// no fix. A reader without scripts would otherwise take both for "anything else". They are added at render time, because
// they change without the page's text.
import {
  type DecisionRow,
  leadsToVerification,
  type Runbook,
  type Step,
} from '../../runner/index.ts';
import type { Wording } from '../labels/translate.ts';
import { escapeHtml } from '../text/html.ts';
import { inlineCode } from '../text/inline-code.ts';
import { describeMeaning } from '../text/row-meaning.ts';
import { elide, sampleLine } from './sample.ts';

interface Context {
  readonly page: Pick<Runbook, 'headings'>;
  /** Returns the address to which a row leads. */
  readonly findUrl: (row: DecisionRow) => string;
  readonly wording: Wording;
}

/** `steps` have the rows of their shared tables. */
export function showSharedRows(html: string, steps: readonly Step[], context: Context): string {
  let shown = html;
  for (const { id, decision } of steps) {
    const rows = decision?.rows ?? [];
    const standIn = rows.findIndex(({ when }) => when.kind === 'shared');
    if (standIn < 0) continue;
    const added = rows.flatMap((row, index) =>
      isNoCause(row, rows, context)
        ? drawRow(row, index, rows[standIn]?.cells.length ?? 0, context)
        : [],
    );
    const start = shown.indexOf(
      `<tr data-row="${standIn}">`,
      shown.indexOf(`data-decides="${id}"`),
    );
    if (start < 0) throw new Error(`Unexpected page, expected the table of the step \`${id}\``);
    const end = shown.indexOf('</tr>', start) + '</tr>'.length;
    shown = shown.slice(0, end) + added.join('') + shown.slice(end);
  }
  return shown;
}

function isNoCause(
  row: DecisionRow,
  rows: readonly DecisionRow[],
  { page, findUrl }: Context,
): boolean {
  if (row.via === undefined || row.link === undefined) return false;
  const own = rows.filter(({ via }) => via === undefined);
  const ownConditions = own.flatMap(listConditions);
  if (listConditions(row).every((condition) => ownConditions.includes(condition))) return false;
  const fallback = own.find(({ when }) => when.kind === 'anything');
  return leadsToVerification(page, row) || (!!fallback?.link && findUrl(row) === findUrl(fallback));
}

function listConditions({ when }: DecisionRow): readonly string[] {
  return when.kind === 'lines' ? when.lines.map(({ source }) => source) : [];
}

/** A published row has all its cells but the last. `columns` is their number in this page's table. */
function drawRow(row: DecisionRow, index: number, columns: number, context: Context): string {
  const lines = row.when.kind === 'lines' ? row.when.lines : [];
  const condition = lines.map(
    ({ pieces }) => `<code>${sampleLine(pieces.map(elide), context.wording)}</code>`,
  );
  const meanings = Array.from({ length: columns - 1 }, (_, at) =>
    inlineCode(describeMeaning(row.cells[at + 1]).replace(/\.$/, '')),
  );
  const action = `<a href="${escapeHtml(context.findUrl(row))}">${escapeHtml(row.title)}</a>`;
  const cells = [condition.join(', '), ...meanings, action].map((cell) => `<td>${cell}</td>`);
  return `<tr data-row="${index}" class="is-shared" data-pagefind-ignore>${cells.join('')}</tr>`;
}
