// Reads a block with the word `undo`, which reverses the change above it.

import type { Step } from '../../model/runbook.ts';
import { statesChange } from '../../model/step-class.ts';
import { readAttributes, type StepAttributes } from './attributes.ts';
import type { Report } from './diagnostics.ts';
import { type Fence, fenceLine } from './fence.ts';
import type { PlacedStep } from './placed-step.ts';
import { withShellFacts } from './shell-facts.ts';
import { type Block, findUndoWord } from './step-block.ts';
import { ownExpectations } from './step-expectations.ts';

const allowed = new Set([
  'name',
  'risk',
  'timeout',
  'exit',
  'by',
  'run',
  'client',
  'transaction',
  'second-person',
]);

/** Gives the change its undo, and returns that. */
export function attachUndo(
  fence: Fence,
  block: Block,
  above: PlacedStep | undefined,
  report: Report,
): PlacedStep | undefined {
  const problem = above
    ? findProblem(fence, above)
    : 'Put the undo below its change, with no heading or other code block between them';
  if (problem !== undefined) report('parse/undo', fenceLine(fence), problem);
  if (problem !== undefined || above === undefined) return undefined;
  const at = findUndoWord(fence);
  const info = `${fence.info.slice(0, at)}    ${fence.info.slice(at + 4)}`;
  const attributes = readAttributes({ ...fence, info }, block.kind, report);
  const { spans } = attributes;
  for (const [name, span] of spans) {
    if (!allowed.has(name)) report('parse/undo', span, `An undo cannot have \`${name}\``);
    if (name === 'risk' && attributes.risk === 'read-only')
      report('parse/undo', span, 'An undo is a change, so it cannot be `read-only`');
  }
  const change = above.step;
  const undo = withShellFacts({
    id: attributes.name ?? `undo-${change.id}`,
    title: change.title,
    language: block.language,
    ...chooseClient(attributes.client, block, change),
    ...(attributes.transaction && { transaction: attributes.transaction }),
    code: fence.content.join('\n'),
    codeLine: fence.line + 1,
    span: fence.span,
    risk: spans.has('risk') ? attributes.risk : change.risk,
    timeoutMs: spans.has('timeout') ? attributes.timeoutMs : change.timeoutMs,
    ...readPeople(attributes),
    expectations: ownExpectations(attributes, fenceLine(fence)),
    captures: [],
  });
  Object.assign(change, { undo });
  return { ...above, step: undo, spans };
}

function readPeople({ isByHand, needsSecondPerson }: StepAttributes): Partial<Step> {
  return { ...(isByHand && { isByHand }), ...(needsSecondPerson && { needsSecondPerson }) };
}

/** An undo in the language of its change goes to the same server, unless it names another. */
function chooseClient(own: string | undefined, { language }: Block, change: Step): Partial<Step> {
  const client = own ?? (language === change.language ? change.client : undefined);
  return client === undefined ? {} : { client };
}

function findProblem({ content }: Fence, { step, role }: PlacedStep): string | undefined {
  if (!statesChange(step))
    return `Only a change has an undo: give \`${step.id}\` \`risk=mutating\``;
  if (step.undo ?? step.noUndo)
    return `\`${step.id}\` already has an undo, or says that it has none`;
  if (role === 'teardown') return 'A step of Teardown cannot have an undo';
  return content.join('').trim() === '' ? 'The undo has no command' : undefined;
}

/** On a page without an undo, *Undo it and* before a link is only text for the reader. */
export function settleUndoRows(
  placed: readonly PlacedStep[],
  isRunbook: boolean,
  report: Report,
): void {
  const undos = placed.flatMap(({ step }) => step.undo ?? []);
  for (const { span } of isRunbook ? [] : undos)
    report('parse/undo', span, 'A fixture or a scenario cannot have an undo: use its Teardown');
  if (undos.length > 0) return;
  const rows = placed.flatMap(({ step }) => step.decision?.rows ?? []);
  const mayBorrow = rows.some(({ link, action }) => action === 'remedy' && link?.page !== '');
  for (const row of rows.filter(({ undoes }) => undoes)) {
    if (row.link !== undefined && !mayBorrow) Object.assign(row, { undoes: false });
    else if (!mayBorrow)
      report(
        'parse/undo',
        row.span,
        'The row says `Undo`, but no change of this page has an undo',
        'put a block `bash undo` below the change',
      );
  }
}
