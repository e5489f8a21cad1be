// The fields for a page's values: those that the build has drawn, and those that a step adds for what it still needs.
import { findFlaw } from '../../runner/browser.ts';
import { all, element, setChildren, withCode } from './dom.ts';
import { type RunbookPage, t } from './page.ts';
import { normalized, type Parameter } from './values.ts';

export function parametersOf(root: ParentNode): readonly Parameter[] {
  return JSON.parse(root.querySelector('[data-parameters]')?.getAttribute('data-parameters') ?? '');
}

export function startFields(page: RunbookPage): void {
  for (const field of all(page.root, '[data-field]')) {
    bindField(field, page);
    showRefusal(field, page.link.refusals[field.dataset['field'] ?? ''] ?? '');
  }
}

export function createField(name: string): HTMLElement {
  const input = element('input', {
    name,
    autocomplete: 'off',
    autocapitalize: 'off',
    spellcheck: false,
  });
  return element(
    'div',
    { className: 'value not-content print:hidden' },
    element('label', {}, element('code', { className: 'value-name' }, name), input),
    element('span', { className: 'value-about' }),
    element('span', { className: 'value-refused', role: 'alert', hidden: true }),
  );
}

/** An empty reason accepts the value. */
export function showRefusal(field: Element, reason: string): void {
  for (const note of all(field, '.value-refused')) {
    setChildren(note, ...withCode(reason));
    note.hidden = reason === '';
  }
  field.querySelector<HTMLInputElement>('input, textarea')?.setCustomValidity(reason);
}

/** A field stays once the reader has used it. Returns a function that leads to the first empty one. */
export function startStepFields(step: HTMLElement, page: RunbookPage): () => void {
  const fields = new Map(all(step, '[data-field]').map((field) => [field.dataset['field'], field]));
  const show = (): void => {
    const { asked, refusals } = page.source.readStep(step);
    for (const name of asked.filter((each) => !fields.has(each)))
      fields.set(name, addField(step, name, page));
    for (const [name = '', field] of fields) {
      const [isMissing, reason] = [asked.includes(name), refusals[name]];
      field.hidden = !isMissing && field.matches('.is-added:not(.is-used)');
      field.classList.toggle('is-missing', isMissing);
      if (isMissing && reason) showRefusal(field, t('value.refused', { reason }));
    }
  };
  // The styles keep a repeated field out of sight until the reader turns to its step.
  step.addEventListener('click', () => step.classList.add('is-visited'), true);
  whenNear(step, () => page.watch(show));
  return () => {
    const field = step.querySelector('.value.is-missing');
    if (field) showRefusal(field, t('value.notCopied'));
    field?.querySelector('input')?.focus();
  };
}

/** Repeats the field of a parameter, or makes one for a value that an earlier step should have given. */
function addField(step: HTMLElement, name: string, page: RunbookPage): HTMLElement {
  const original = page.root.querySelector(`[data-field="${name}"]`);
  const field = (original?.cloneNode(true) as HTMLElement | undefined) ?? createField(name);
  const isList = page.source.readStep(step).needs.some(({ list }) => list === name);
  if (original) showRefusal(field, '');
  else
    field.querySelector('.value-about')?.append(t(isList ? 'value.listMissing' : 'value.missing'));
  field.classList.remove('is-used');
  field.classList.add('is-added');
  field.addEventListener('input', () => field.classList.add('is-used'), true);
  step.querySelector('.expressive-code')?.before(field);
  bindField(field, page);
  return field;
}

/**
 * On a phone, runbook.css skips the layout of distant steps. Chromium lays out every step that has a text field anyway,
 * one at a time, so those fields are added when the reader comes near.
 */
function whenNear(step: HTMLElement, addFields: () => void): void {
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

function bindField(field: HTMLElement, page: RunbookPage): void {
  const input = field.querySelector('input');
  if (input === null) return;
  const { name } = input;
  const parameter = page.parameters.find((each) => each.name === name) ?? { name };
  let shown = page.source.read()[name];
  input.value = shown ?? '';
  const take = ({ type }: Event): void => {
    const value = normalized(input.value.trim(), parameter);
    const reason = value === '' ? undefined : findFlaw(value, parameter);
    const instead = parameter.default ? ` ${t('value.instead', { value: parameter.default })}` : '';
    shown = (reason === undefined && value) || parameter.default;
    showRefusal(field, reason === undefined ? '' : t('value.refused', { reason }) + instead);
    page.source.write(name, reason === undefined ? value : '', type === 'change');
  };
  input.addEventListener('input', take);
  input.addEventListener('change', take);
  page.watch(() => {
    const value = page.source.read()[name];
    if (value === shown) return;
    shown = value;
    input.value = value ?? '';
    showRefusal(field, '');
  });
}
