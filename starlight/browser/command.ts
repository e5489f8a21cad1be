// Puts the reader's values into a step's command. What is copied is what is shown: the assignments are above it.
import { composeCommand } from '../../runner/browser.ts';
import { all, element } from './dom.ts';
import { startStepFields } from './fields.ts';
import type { RunbookPage } from './page.ts';

/** Expressive Code writes this for a line break in the attribute of a copy button. */
const lineBreak = '\u007f';

export function startCommand(step: HTMLElement, page: RunbookPage): void {
  const button = step.querySelector<HTMLElement>('.is-command .copy button');
  if (button === null) return;
  const code = button.dataset['code'] ?? '';
  const demandValue = startStepFields(step, page);
  if (step.hasAttribute('data-instruction')) return;
  button.parentElement?.addEventListener(
    'click',
    () => step.classList.contains('lacks-value') && demandValue(),
  );
  page.watch(() => {
    const { needs, values } = page.source.readStep(step);
    const { above, below, missing, text } = composeCommand(code, needs, values, step.dataset);
    setCopiedText(button, text);
    step.classList.toggle('lacks-value', missing.length > 0);
    // incident/sql.ts shows the values of a query.
    if (!button.closest('.is-sql')) showAroundCode(step, above, below);
  });
}

export function setCopiedText(button: HTMLElement, text: string): void {
  button.dataset['code'] = text.replaceAll('\n', lineBreak);
}

export function showAroundCode(
  step: HTMLElement,
  above: readonly string[],
  below: readonly string[],
): void {
  const lines = step.querySelector('.is-command pre > code');
  for (const old of all(step, '.value-line')) old.remove();
  lines?.prepend(...above.map(createLine));
  lines?.append(...below.map(createLine));
}

/** Each word is an element, so that no line ends at its hyphen. */
function createLine(text: string): HTMLElement {
  const parts = text
    .split(/(\S+)/)
    .map((part, index) => (index % 2 === 1 ? element('span', { className: 'word' }, part) : part));
  return element(
    'div',
    { className: 'ec-line value-line' },
    element('div', { className: 'code' }, ...parts),
  );
}
