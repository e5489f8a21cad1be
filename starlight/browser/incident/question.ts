// Asks for values in place: those that a row would have captured, or that a linked page needs.
import { findFlaw } from '../../../runner/browser.ts';
import { all, element, withCode } from '../dom.ts';
import { createField, showRefusal } from '../fields.ts';
import { t as describeValue } from '../page.ts';
import { normalized, type Parameter, type Values } from '../values.ts';
import { t } from './text.ts';

export interface Question {
  readonly parameter: Parameter;
  /** Offered, and never filled in: the output may name something else. */
  readonly suggestion?: string | undefined;
  /** Is filled in, for the reader to confirm. */
  readonly given?: string | undefined;
  readonly about?: string | undefined;
  /** Returns what the value must be instead. */
  readonly check?: (value: string) => string | undefined;
}

export function createQuestions(
  questions: readonly Question[],
  onAnswer: (values: Values) => void,
): HTMLFormElement {
  const fields = questions.map(({ parameter: { name }, suggestion, given, about = '' }) => {
    const field = createField(name);
    field.querySelector('.value-about')?.append(...withCode(about));
    if (given) field.querySelector('input')?.setAttribute('value', given);
    if (suggestion) {
      field.append(
        element('datalist', { id: `known-${name}` }, element('option', { value: suggestion })),
      );
      field.querySelector('input')?.setAttribute('list', `known-${name}`);
    }
    return field;
  });
  const form = element(
    'form',
    { className: 'question not-content print:hidden', noValidate: true },
    ...fields,
    element('button', {}, t('answer.continue')),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const inputs = all<HTMLInputElement>(form, 'input');
    const answers = questions.map(({ parameter, check }, at) => {
      const value = normalized(inputs[at]?.value.trim() ?? '', parameter);
      const wanted = check?.(value);
      const reason = findFlaw(value, parameter) ?? (wanted && `it must be ${wanted}`);
      showRefusal(fields[at] ?? form, reason ? describeValue('value.refused', { reason }) : '');
      return [parameter.name, value];
    });
    const refused = inputs.find(({ validity }) => !validity.valid);
    if (refused) return refused.focus();
    form.remove();
    onAnswer(Object.fromEntries(answers));
  });
  return form;
}
