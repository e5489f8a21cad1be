// The link with which a reader reports a problem with a step. It is made when the site is built, so it can have nothing
// of an incident.
import type { StepText } from '../labels/steps.ts';
import { escapeHtml } from '../text/html.ts';

/** Returns HTML. Without `noreferrer`, the browser would send the page's address, whose query has the alert's values. */
export function problemLink(
  address: string | undefined,
  filled: Readonly<Record<'page' | 'step', string>>,
  t: StepText,
): string {
  if (address === undefined) return '';
  const href = address
    .replaceAll('{page}', encodeURIComponent(filled.page))
    .replaceAll('{step}', encodeURIComponent(filled.step));
  return `<p><a class="step-problem" href="${escapeHtml(href)}" target="_blank" rel="noreferrer">${escapeHtml(t('step.reportProblem'))}</a></p>`;
}
