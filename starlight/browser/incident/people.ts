// Lets a reader put into the log what no step asks for: their name, a note, and the second person of a step.
import { findApproval, maskForms } from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import type { Session } from './session.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

/** Returns the two forms for the log. A note is about the step that comes next. */
export function createLogForms(session: Session): readonly HTMLElement[] {
  const note = createForm(t('people.note'), (text) => {
    const { incident, cursor } = session.current ?? {};
    const step = cursor?.position?.step.id;
    if (incident) session.append(incident.file, { kind: 'note', text: maskForms(text), step });
  });
  const name = createForm(t('people.name'), (who) => {
    const file = session.current?.incident.file;
    if (file !== undefined) session.append(file, { kind: 'name', who });
  });
  return [note, name];
}

/** A browser cannot reach the colleague, so it takes the reader's word for who has agreed, or for why nobody has. */
export function createSecondPerson(view: StepView): HTMLElement | undefined {
  const { steps, session, file, page, group } = view;
  if (!steps.some(({ needsSecondPerson }) => needsSecondPerson)) return undefined;
  const [step] = steps;
  const approve = (answer: { who: string } | { alone: string }): void => {
    const { values } = view.offer;
    session.append(file, { kind: 'approval', file, step: step.id, values, ...answer });
    group.querySelector<HTMLElement>('.is-command .copy button')?.focus({ preventScroll: true });
  };
  const forms = element(
    'div',
    {},
    element('p', {}, element('strong', {}, t('people.lead'))),
    createForm(t('people.second'), (who) => approve({ who })),
    createForm(t('people.alone'), (reason) => approve({ alone: maskForms(reason) })),
  );
  const status = element('p', { role: 'status' });
  page.watch(() => {
    const approval = findApproval(view.replay, { file, step }, view.offer.values);
    const { who, alone: reason = '' } = approval ?? {};
    forms.hidden = approval !== undefined;
    const noted =
      who === undefined ? t('people.notedAlone', { reason }) : t('people.noted', { who });
    status.textContent = approval ? noted : '';
  });
  return element('div', { className: 'second-person not-content print:hidden' }, forms, status);
}

function createForm(label: string, onText: (text: string) => void): HTMLFormElement {
  const input = element('input', { type: 'text', maxLength: 1000, autocomplete: 'off' });
  const form = element(
    'form',
    { className: 'log-form not-content print:hidden' },
    element('label', {}, `${label} `, input),
    element('button', {}, t('people.add')),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const text = input.value.trim();
    input.value = '';
    if (text !== '') onText(text);
  });
  return form;
}
