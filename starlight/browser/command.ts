// Puts the reader's values into a step's command. What is copied is what is shown: the assignments are above it.
import { all, element } from './dom.ts';
import { stepField, whenNear } from './fields.ts';
import type { StepData } from './step-data.ts';
import { assignmentsFor, type PageValues } from './values.ts';

/** Expressive Code writes this for a line break in the attribute of a copy button. */
const lineBreak = '\u007f';

/** Returns a function that gives the lines that the button copies now. */
export function startCommand(
  step: HTMLElement,
  { needs }: StepData,
  page: PageValues,
): () => readonly string[] {
  const button = step.querySelector<HTMLElement>('.is-command .copy button');
  const lines = step.querySelector('.is-command pre > code');
  if (button === null || lines === null) return () => [];
  const code = button.dataset['code'];
  const asked = needs.filter(({ isSetInShell, isForCheck }) => !isSetInShell && !isForCheck);
  whenNear(step, () =>
    step.querySelector('.step-head')?.after(...asked.map((need) => stepField(need, page))),
  );
  page.watch((values) => {
    const assignments = assignmentsFor(needs, values);
    button.dataset['code'] = [...assignments, code].join(lineBreak);
    for (const old of all(lines, '.value-line')) old.remove();
    lines.prepend(
      ...assignments.map((text) =>
        element(
          'div',
          { className: 'ec-line value-line' },
          element('div', { className: 'code' }, text),
        ),
      ),
    );
  });
  return () => button.dataset['code']?.split(lineBreak) ?? [];
}
