// Asks which cause the output names, when the reader has clicked the row that stands for a shared table.
import type { DecisionRow } from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import { t } from './text.ts';

export interface SharedCause {
  /** What the row looks for, without its placeholders. */
  readonly code: string;
  /** The index of the row in the step's decision. */
  readonly row: number;
}

/** Returns the causes that the row at `clicked` stands for, in alphabetical order. An ordinary row has none. */
export function listSharedCauses(
  rows: readonly DecisionRow[],
  clicked: number,
): readonly SharedCause[] {
  const causes: SharedCause[] = [];
  for (const [row, { via, when }] of rows.entries()) {
    if (via !== clicked || when.kind !== 'lines') continue;
    for (const { source } of when.lines)
      causes.push({ code: source.replaceAll(/ ?<[^>]*>/g, ''), row });
  }
  return causes.toSorted((left, right) => left.code.localeCompare(right.code));
}

export function createCauseChoice(
  causes: readonly SharedCause[],
  onChoice: (row: number) => void,
): HTMLFormElement {
  const list = element(
    'select',
    { required: true },
    element('option', { value: '' }),
    ...causes.map(({ code, row }) => element('option', { value: String(row) }, code)),
  );
  const form = element(
    'form',
    { className: 'question not-content print:hidden' },
    element('label', {}, t('answer.whichCause'), list),
    element('button', {}, t('answer.continue')),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    form.remove();
    onChoice(Number(list.value));
  });
  return form;
}
