// The fields of the capacity planner: every change shows the new answer.
import { type CapacityAnswer, capacityAnswer } from '../text/capacity-answer.ts';

export function startCapacityPlanner(): void {
  const form = document.querySelector<HTMLFormElement>('.capacity');
  if (form === null) return;
  form.addEventListener('input', () => answer(form));
  // After Back, the browser puts the reader's values into the fields without an `input` event.
  addEventListener('pageshow', () => setTimeout(() => answer(form)));
}

function answer(form: HTMLFormElement): void {
  const value = (name: string) =>
    form.querySelector<HTMLInputElement>(`[name="${name}"]`)?.valueAsNumber ?? Number.NaN;
  const wrong = form.querySelector<HTMLInputElement>('input:invalid');
  document.querySelector('[data-capacity="answer"]')?.toggleAttribute('hidden', wrong !== null);
  if (wrong !== null) {
    setText('headline', `${wrong.labels?.[0]?.textContent?.trim()}: ${wrong.validationMessage}`);
    return;
  }
  show(
    capacityAnswer({
      nodes: value('nodes'),
      usage: { processor: value('processor'), memory: value('memory'), disk: value('disk') },
      growth: value('growth'),
      copies: value('copies'),
    }),
  );
}

function show({ headline, rows, hasCaution, command }: CapacityAnswer): void {
  setText('headline', headline);
  document.querySelector('[data-capacity="headline"]')?.classList.toggle('has-caution', hasCaution);
  setText('command', command);
  const cells = document.querySelectorAll('[data-capacity="rows"] tbody :is(th, td)');
  for (const [place, text] of rows.flat().entries()) {
    const cell = cells[place];
    if (cell !== undefined) cell.textContent = text;
  }
}

function setText(name: string, text: string): void {
  const element = document.querySelector(`[data-capacity="${name}"]`);
  if (element !== null) element.textContent = text;
}
