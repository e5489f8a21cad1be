// Puts the reader's values into a step's command. What is copied is what is shown: the assignments are above it.
import { composeCommand } from '../../runner/browser.ts';
import { all, element } from './dom.ts';
import { startStepFields } from './fields.ts';
import type { RunbookPage } from './page.ts';

/** Expressive Code writes this for a line break in the attribute of a copy button. */
const lineBreak = '\u007f';

export function startCommand(step: HTMLElement, page: RunbookPage): void {
  const button = step.querySelector<HTMLElement>('.is-command .copy button');
  const lines = step.querySelector('.is-command pre > code');
  if (button === null || lines === null) return;
  const code = button.dataset['code'] ?? '';
  const demandValue = startStepFields(step, page);
  if (step.hasAttribute('data-instruction')) return;
  button.addEventListener('click', () => step.classList.contains('lacks-value') && demandValue());
  page.watch(() => {
    const { needs, values } = page.source.readStep(step);
    const { above, below, missing, text } = composeCommand(code, needs, values, step.dataset);
    button.dataset['code'] = text.replaceAll('\n', lineBreak);
    step.classList.toggle('lacks-value', missing.length > 0);
    for (const old of all(lines, '.value-line')) old.remove();
    lines.prepend(...above.map(createLine));
    lines.append(...below.map(createLine));
  });
}

function createLine(text: string): HTMLElement {
  return element(
    'div',
    { className: 'ec-line value-line' },
    element('div', { className: 'code' }, text),
  );
}
