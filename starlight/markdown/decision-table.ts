// Shows a decision in plain words: readable marks for placeholders, and a link in every row.
import type { Link, Strong, Table, TableCell } from 'mdast';
import { EXIT, visit } from 'unist-util-visit';
import { allSteps, type DecisionRow, type Runbook, type Step } from '../../runner/index.ts';
import type { StepText } from '../labels/steps.ts';
import type { Wording } from '../labels/translate.ts';
import { elide, sampleLine } from '../output/sample.ts';
import { findCaller } from './remedy-end.ts';

export interface TableContext {
  readonly page: Runbook;
  readonly t: StepText;
  readonly wording: Wording;
  /** The URL of the site's page on whom to call. */
  readonly escalation?: string | undefined;
}

export function markDecision(table: Table, step: Step, context: TableContext): void {
  table.data = { hProperties: { className: ['decision'], dataDecides: step.id } };
  for (const [index, row] of (step.decision?.rows ?? []).entries()) {
    const line = table.children[index + 1];
    if (line) line.data = { hProperties: { dataRow: index } };
    const cells = line?.children ?? [];
    const action = cells.at(-1);
    if (action && row.link === undefined) linkAction(action, row, step, context);
    if (row.when.kind !== 'lines') continue;
    const codes = cells[0]?.children.filter(({ type }) => type === 'inlineCode') ?? [];
    for (const [at, code] of codes.entries()) {
      // In capitals, the name of a capture would look like a status.
      const pieces = (row.when.lines[at]?.pieces ?? []).map((piece) =>
        typeof piece === 'string' || !piece.capture
          ? piece
          : { ...piece, capture: piece.capture.toLowerCase().replaceAll('_', ' ') },
      );
      code.data = {
        hChildren: [{ type: 'raw', value: sampleLine(pieces.map(elide), context.wording) }],
      };
    }
  }
}

const keywords =
  /\b(?:undo(?:,? (?:and then|and|then) (?:stop|continue|return))?|stop|escalate|return|done|continue)\b/i;

function linkAction(cell: TableCell, row: DecisionRow, step: Step, context: TableContext): void {
  const isBare = step.remedy !== undefined && /^return\.?$/i.test(row.title);
  visit(cell, 'text', ({ value }, index = 0, parent) => {
    const found = keywords.exec(value);
    if (found === null) return undefined;
    const children = [
      { type: 'text', value: isBare ? context.t('row.return') : found[0] } as const,
    ];
    const url = findUrl(row, step, context);
    const hProperties = { className: ['row-link'] };
    // A row that leads nowhere must still be chosen with a keyboard.
    const link: Link | Strong =
      url === undefined
        ? {
            type: 'strong',
            children,
            data: { hName: 'button', hProperties: { ...hProperties, type: 'button' } },
          }
        : { type: 'link', url, children, data: { hProperties } };
    const [before, after] = [
      value.slice(0, found.index),
      value.slice(found.index + found[0].length),
    ];
    parent?.children.splice(index, 1, { type: 'text', value: before }, link, {
      type: 'text',
      value: after,
    });
    return EXIT;
  });
}

/** Where the row leads without scripts, if anywhere. With them, the incident decides. */
function findUrl(
  { action, undoes }: DecisionRow,
  step: Step,
  { page, escalation }: TableContext,
): string | undefined {
  const tab = step.each?.find(({ only }) => only);
  const steps = allSteps(page).filter(
    ({ remedy, each = [] }) =>
      remedy === step.remedy &&
      each.every(({ list, only }) => list !== tab?.list || only === tab.only),
  );
  const at = steps.indexOf(step);
  const undo = undoes ? steps.slice(0, at + 1).findLast((each) => each.undo)?.undo : undefined;
  const heading = page.headings?.find(({ anchor }) => /escalat(?:e|ion)$/.test(anchor));
  if (action === 'stop' && !undo) return heading ? `#${heading.anchor}` : escalation;
  const next = action === 'continue' ? steps[at + 1] : undefined;
  const target = undo ?? next ?? findCaller(page, step.remedy);
  return target && `#step-${target.id}`;
}
