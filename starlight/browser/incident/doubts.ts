// Asks the reader about pasted output that must not lead on by itself.
import {
  confirmOutput,
  describeWhen,
  findDoubt,
  listUnmentioned,
  type Visit,
} from '../../../runner/incident/index.ts';
import { describeMeaning } from '../../text/row-meaning.ts';
import { element, withCode } from '../dom.ts';
import { nameVariable } from './next.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

type Line = readonly (Node | string)[];

/** The row that has matched, also while the incident has not followed it yet. */
export function findMatchedRow({ entry, step, row }: Visit): number | undefined {
  if (row !== undefined || entry.kind !== 'result') return row;
  const index = step.decision?.rows.findIndex((each) => describeWhen(each) === entry.row) ?? -1;
  return index < 0 ? undefined : index;
}

/** Returns nothing if there is no doubt about this output. */
export function describeDoubt(view: StepView, visit: Visit): readonly Line[] {
  const { entry, step, file, before } = visit;
  if (entry.kind !== 'result') return [];
  const { captured = {} } = entry;
  const row = findMatchedRow(visit);
  const doubt = findDoubt(view.replay, { file, step, row, captured, variables: before.variables });
  if (doubt === undefined) return [];
  const confirm = element('button', { type: 'button' }, t('answer.confirm'));
  confirm.addEventListener('click', async ({ detail }) => {
    if (detail > 1) return;
    view.remarks = [];
    view.session.append(file, ...(await confirmOutput(view.replay, view, entry)));
    view.focusResult();
  });
  const lead = (text: string) => element('strong', {}, ...withCode(text));
  if (doubt.kind === 'other-subject') {
    const values = {
      name: nameVariable(doubt.name),
      found: doubt.found.replaceAll('`', "'"),
      expected: doubt.expected.replaceAll('`', "'"),
    };
    return [
      [lead(t('result.otherSubject', values))],
      withCode(t('result.ifOther', values)),
      [confirm],
    ];
  }
  const { cells = [], title } = step.decision?.rows[row ?? -1] ?? {};
  const consequence = `${describeMeaning(cells[1])} ${describeMeaning(title)}`.trim();
  return [
    [lead(t('result.unrecognized'))],
    ...describeUnmentioned(view, visit),
    withCode(title ? t('result.ifReal', { consequence }) : t('result.notChecked')),
    [confirm],
  ];
}

/** In a loop, the terminal still has the output for the node before. */
export function describeUnmentioned({ offer }: StepView, { entry, step }: Visit): readonly Line[] {
  const output = (entry.kind === 'result' && entry.output) || '';
  return Object.entries(listUnmentioned(step, output, offer.values)).map(([name, value]) =>
    withCode(t('result.lacks', { name: nameVariable(name), value })),
  );
}
