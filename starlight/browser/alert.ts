// Makes the top of a page speak of the alert that has fired.
import { all } from './dom.ts';
import type { Link } from './values.ts';

/** The values are those of the alert's link, also when later commands are about another node. */
export function fillInAlert(root: ParentNode, { values, labels }: Omit<Link, 'refusals'>): void {
  for (const mark of all(root, '.alert :is([data-value-of], [data-label-of])')) {
    // Anyone can write a link, so a label that no parameter has checked must be a plain name.
    const label = labels[mark.getAttribute('data-label-of') ?? '']?.match(/^[\w.:-]{1,253}$/)?.[0];
    const value = values[mark.getAttribute('data-value-of') ?? ''] ?? label;
    if (value === undefined) continue;
    mark.textContent = value;
    mark.classList.add('is-filled');
  }
}

/** A page for several alerts often lists them, each with its name in bold type. Only the one that has fired stays. */
export function showOnlyAlert(root: ParentNode, name: string): void {
  const alerts = all(root, '.alerts [data-alert]');
  const others = alerts.filter(({ dataset }) => dataset['alert'] !== name);
  if (others.length === alerts.length) return;
  const names = others.map(({ dataset }) => dataset['alert']);
  for (const other of others) other.remove();
  const terms = all(root, '.facts-page > ul > li > strong').filter((term) => !term.previousSibling);
  // A list without an item for this alert is about something else.
  if (!terms.some(({ textContent }) => textContent === name)) return;
  for (const term of terms) if (names.includes(term.textContent)) term.parentElement?.remove();
}
