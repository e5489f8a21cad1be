// What a page does, without its prose: two pages with the same outline run in the same way.
import type { RowLink } from '../model/decision.ts';
import { allSteps, findHeading } from '../model/outline.ts';
import { rollbackSteps } from '../model/run-order.ts';
import type { Runbook, Step } from '../model/runbook.ts';

export interface OutlineOptions {
  /** What to compare of a link to another page. Default: the link as it is written. */
  readonly describeLink?: (link: RowLink) => unknown;
  /** Of an instruction for a person, only the variables count. */
  readonly ignoresInstructions?: boolean;
}

const forReaders = new Set([
  'span',
  'line',
  'codeLine',
  'title',
  'cells',
  'description',
  'example',
  'reason',
  'recognised',
  'command',
  'commandReads',
  'sql',
  'shell',
  'columns',
  'isSqlSize',
  'isRollback',
  'isSetback',
  'outerNames',
  'warning',
]);

/** One text for each step, in page order. */
export function outlineSteps(page: Runbook, options: OutlineOptions = {}): readonly string[] {
  const { describeLink = (link) => link, ignoresInstructions } = options;
  const rollback = new Set(rollbackSteps(page));
  function replace(this: Partial<Step>, name: string, value: unknown): unknown {
    if (forReaders.has(name) || value === undefined) return undefined;
    if (name === 'skipReason') return true;
    if (name === 'remedy') return placeAnchor(page, `${value}`);
    if (name === 'scope' && `${value}`.startsWith('#'))
      return placeAnchor(page, `${value}`.slice(1));
    if (name === 'code' && this.language === 'text' && ignoresInstructions)
      return [...new Set(`${value}`.match(/(?<=\$\{?)[A-Z_]\w*/g))].toSorted();
    if (name !== 'link') return value;
    const link = value as RowLink;
    return link.page === '' ? placeAnchor(page, link.anchor) : describeLink(link);
  }
  // Stored records have digests of this exact text, so the unused third field stays.
  return page.sections.flatMap(({ role, steps }) =>
    steps.map((step) =>
      JSON.stringify([role, rollback.has(step), false, spellRisk(step)], replace),
    ),
  );
}

/** Spells the risk as the digests of stored records do. */
function spellRisk({ risk, ...rest }: Step): object {
  if (risk === 'read-only') return { risk, isMarkedReadOnly: true, ...rest };
  return { risk: risk === 'unclassed' ? 'read-only' : risk, ...rest };
}

export function outlineParameters({ runbook }: Runbook): string {
  // Stored records have digests of this exact text, so the unused second field stays.
  return JSON.stringify([runbook?.parameters, null], (name, value) =>
    forReaders.has(name) ? undefined : value,
  );
}

/** A heading as the range of steps below it, which is the same in every language. */
export function placeAnchor(page: Runbook, anchor: string | undefined): string {
  const heading = anchor === undefined ? undefined : findHeading(page, anchor);
  if (heading === undefined) return anchor ?? '';
  const countAbove = (line: number) =>
    allSteps(page).filter(({ span }) => span.line <= line).length;
  return `${countAbove(heading.line)}..${countAbove(heading.lastLine)}`;
}
