// The fields for a page's values: those at its top, and those that a step adds for what it still needs.
import { all, element, withCode } from './dom.ts';
import type { Need } from './step-data.ts';
import { flaw, normalized, type PageValues, type Parameter, type Values } from './values.ts';

export function parametersOf(root: ParentNode): readonly Parameter[] {
  return all(root, '[data-parameter]').map(({ dataset }) => JSON.parse(dataset['parameter'] ?? ''));
}

/** `refusals`: by parameter, why the link has not filled it in. */
export function startFields(root: ParentNode, page: PageValues, refusals: Values): void {
  for (const input of all<HTMLInputElement>(root, '[data-parameter]')) {
    const note = input.parentElement?.querySelector<HTMLElement>('.value-refused');
    if (note) bindField(input, note, page, refusals[input.name]);
  }
}

/** A parameter that has a value needs no second field. A capture or an element keeps its own, to be changed. */
export function stepField({ name, list }: Need, page: PageValues): HTMLElement {
  const parameter = page.parameters.find((each) => each.name === name);
  const input = element('input', {
    name,
    autocomplete: 'off',
    autocapitalize: 'off',
    spellcheck: false,
  });
  const about = element('span', { className: 'value-about' });
  const note = element('span', { className: 'value-refused', role: 'alert' });
  const field = element(
    'div',
    { className: 'value not-content print:hidden' },
    element('label', {}, element('code', {}, name), input),
    about,
    note,
  );
  let isUsed = false;
  input.addEventListener('focus', () => {
    isUsed = true;
  });
  bindField(input, note, page);
  page.watch((values) => {
    const isMissing = values[name] === undefined;
    field.hidden = parameter !== undefined && list === undefined && !isMissing && !isUsed;
    field.classList.toggle('is-missing', isMissing);
    if (list !== undefined) about.textContent = `Repeat for each of ${values[list] ?? list}.`;
    else about.textContent = isMissing ? 'This step needs a value.' : '';
  });
  return field;
}

/**
 * On a phone, runbook.css skips the layout of distant steps. Chromium lays out every step that has a text field anyway,
 * one at a time, so those fields are added when the reader comes near.
 */
export function whenNear(step: HTMLElement, addFields: () => void): void {
  if (!matchMedia('(max-width: 50em)').matches) {
    addFields();
    return;
  }
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      addFields();
    },
    { rootMargin: '100%' },
  );
  observer.observe(step);
}

function bindField(
  input: HTMLInputElement,
  note: HTMLElement,
  page: PageValues,
  linkRefusal = '',
): void {
  const { name } = input;
  const parameter = page.parameters.find((each) => each.name === name) ?? { name };
  const refuse = (reason: string): void => {
    note.replaceChildren(...withCode(reason));
    note.hidden = reason === '';
    input.setCustomValidity(reason);
  };
  let shown = page.get()[name];
  input.value = shown ?? '';
  refuse(shown === parameter.default ? linkRefusal : '');
  input.addEventListener('input', () => {
    const value = normalized(input.value.trim(), parameter);
    const reason = value === '' ? undefined : flaw(value, parameter);
    const instead = parameter.default ? ` The commands use \`${parameter.default}\`.` : '';
    shown = (reason === undefined && value) || parameter.default;
    refuse(reason === undefined ? '' : `Not used: ${reason}.${instead}`);
    page.set({ [name]: reason === undefined ? value : '' });
  });
  page.watch((values) => {
    if (values[name] === shown) return;
    shown = values[name];
    input.value = shown ?? '';
    refuse('');
  });
}
