// Asks for values in place: those that a row would have captured, or that a linked page needs.
import { findFlaw } from '../../../runner/browser.ts';
import { type Field, tidyAnswer } from '../../../runner/incident/log/index.ts';
import { all, element, withCode } from '../dom.ts';
import { createField, showRefusal } from '../fields.ts';
import { t as describeValue } from '../page.ts';
import { normalized, type Parameter, type Values } from '../values.ts';
import { nameVariable } from './next.ts';
import { t } from './text.ts';

export interface Question extends Partial<Field> {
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
  const fields = questions.map(createQuestion);
  const form = element(
    'form',
    { className: 'question not-content print:hidden', noValidate: true },
    ...fields,
    element('button', {}, t('answer.continue')),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const inputs = all<HTMLInputElement | HTMLTextAreaElement>(form, 'input, textarea');
    const answers = questions.map(({ parameter, check, ...field }, at) => {
      const value = normalized(tidyAnswer(inputs[at]?.value ?? '', field), parameter);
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

function createQuestion({
  parameter,
  suggestion,
  given = '',
  about,
  type,
  suffix,
}: Question): HTMLElement {
  const { name, description } = parameter;
  const field = createField(name);
  const words = nameVariable(name).replace(/^./, (first) => first.toUpperCase());
  const label = element('span', { className: 'value-name' }, `${words} `, element('var', {}, name));
  field.querySelector('.value-name')?.replaceWith(label);
  const usual = type === 'list' ? t('answer.list') : suffix && t('answer.suffix', { suffix });
  field.querySelector('.value-about')?.append(...withCode(about ?? description ?? usual ?? ''));
  const input = field.querySelector('input');
  input?.setAttribute('value', given);
  if (type === 'list') {
    input?.replaceWith(element('textarea', { name, rows: 3, spellcheck: false, value: given }));
  } else if (suggestion) {
    field.append(
      element('datalist', { id: `known-${name}` }, element('option', { value: suggestion })),
    );
    input?.setAttribute('list', `known-${name}`);
  }
  return field;
}
