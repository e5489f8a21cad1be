// Lets a step judge the reader's own output with the runner's matchers. The output is neither sent nor stored.
import { all, element } from './dom.ts';
import { stepField, whenNear } from './fields.ts';
import type { StepData } from './step-data.ts';
import type { PageValues } from './values.ts';

export function startPaste(
  step: HTMLElement,
  data: StepData,
  page: PageValues,
  command: () => readonly string[],
): void {
  if (data.check === undefined) return;
  const { check } = data;
  const box = element('textarea', {
    rows: 4,
    spellcheck: false,
    autocomplete: 'off',
    ariaLabel: 'Your output',
    placeholder: 'It stays in this browser.',
  });
  const button = element('button', { type: 'button' }, 'Check');
  const result = element('div', { className: 'pasted-result', role: 'status' });
  const needs = data.needs.filter(
    ({ name, isForCheck, isSetInShell }) =>
      isForCheck || (isSetInShell && JSON.stringify(check).includes(`$${name}`)),
  );
  const fold = element(
    'details',
    { className: 'paste not-content print:hidden' },
    element('summary', {}, 'Paste what you got'),
  );
  step.append(fold);
  whenNear(step, () =>
    fold.append(...needs.map((need) => stepField(need, page)), box, button, result),
  );
  const id = step.querySelector('.step-link')?.textContent;
  const rows = all(step.closest('.sl-markdown-content') ?? step, `[data-decides="${id}"] tbody tr`);
  const clear = (): void => {
    result.replaceChildren();
    for (const row of rows) row.ariaCurrent = null;
  };
  const judge = async (): Promise<void> => {
    const text = box.value;
    try {
      const { judgeText, showVerdict, takeValues } = await import('./paste-result.ts');
      const verdict = await judgeText(check, text, command(), page.get());
      if (text !== box.value) return;
      clear();
      showVerdict(result, verdict, rows[verdict.row ?? -1]);
      result.append(...takeValues(verdict, data, page));
    } catch (error) {
      clear();
      result.dataset['verdict'] = 'could not judge';
      result.append(`Your output could not be checked. ${(error as Error).message}`);
    }
  };
  button.addEventListener('click', judge);
  // Half-typed output would fill in half a name.
  box.addEventListener('input', (event) =>
    (event as InputEvent).inputType === 'insertFromPaste' ? judge() : clear(),
  );
}
