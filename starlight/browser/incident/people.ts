// Lets a reader put into the log what no step asks for: their name, a note, and the second person of a step.
import { maskForms } from '../../../runner/incident/log/index.ts';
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

/** A browser cannot reach the colleague, so it takes the reader's word for who has agreed. */
export function startSecondPerson({ group, steps, session, file }: StepView): void {
  const step = steps.find(({ needsSecondPerson }) => needsSecondPerson);
  if (step === undefined) return;
  const status = element('span', { role: 'status' });
  const form = createForm(t('people.second'), (who) => {
    session.append(file, { kind: 'approval', step: step.id, who });
    status.textContent = t('people.noted', { who });
  });
  form.append(status);
  group.querySelector('.expressive-code:has(.is-command)')?.before(form);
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
