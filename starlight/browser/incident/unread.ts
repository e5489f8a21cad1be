// Finds what a reader of the paper would come to before the next step, although it has no step: a numbered section, the
// chosen tab, or the text below a table. A link straight to that step would pass over it.
import type { LoggedVisit, Replay } from '../../../runner/incident/log/index.ts';
import { all } from '../dom.ts';
import { listClosingNotes } from './closing-notes.ts';
import type { Session } from './session.ts';
import { t } from './text.ts';

export interface Unread {
  readonly id: string;
  readonly title: string;
}

/** Looks only at the pages in this document. Another page says it when the reader arrives there. */
export function listUnread({ pages }: Session, { cursor, visits }: Replay): readonly Unread[] {
  const { position, halt } = cursor;
  const last = visits.at(-1);
  const page = [position, last].flatMap((place) =>
    pages.filter(({ file }) => file === place?.file),
  )[0];
  if (halt || page === undefined) return [];
  const steps = all(page.root, '[data-steps]');
  const findStep = (id: string) => steps.find((step) => step.matches(`[data-steps~="${id}"]`));
  const next = position?.file === page.file ? findStep(position.step.id) : undefined;
  const sections = all(page.root, '.facts-page :is(h2, h3, h4)').filter(isInstruction);

  if (last?.file !== page.file) {
    const isFirst = next !== undefined && next === steps.find(isInChosenTab);
    const isNew = visits.every(({ file }) => file !== page.file);
    if (!isFirst || !isNew) return [];
    return sections.filter((heading) => precedes(heading, next)).map(nameSection);
  }

  const group = findStep(last.step.id);
  const from = group && group !== next ? findStart(page.root, group, last) : undefined;
  if (from === undefined) return [];
  const to = next ?? steps.find((step) => precedes(from, step) && isInChosenTab(step));
  const between = sections.filter((heading) => {
    const fix = heading.closest('.fold.is-fix');
    if (fix && !fix.contains(from) && !fix.contains(next ?? null)) return false;
    return (heading === from || precedes(from, heading)) && (!to || precedes(heading, to));
  });
  return [
    ...(from === group ? listNotes(page.root, group, last) : []),
    ...between.map(nameSection),
  ];
}

/** Returns the place from which the reader goes on after a step, unless its row leads off the page or ends the run. */
function findStart(
  root: Element,
  group: Element,
  { entry, step, row }: LoggedVisit,
): Element | undefined {
  if (entry.kind !== 'result' || entry.outcome !== 'pass') return undefined;
  const chosen = step.decision?.rows[row ?? -1];
  if (chosen === undefined) return group;
  if (chosen.action !== 'continue' || chosen.link?.page) return undefined;
  const { anchor } = chosen.link ?? {};
  if (anchor === undefined) return group;
  // In the file with all runbooks, each id begins with the name of its page.
  return all(root, '[id]').find(({ id }) => id === anchor || id.endsWith(`--${anchor}`));
}

/** Without a table, the notes stand directly below the result, where the reader sees them. */
function listNotes(root: Element, group: Element, { step }: LoggedVisit): readonly Unread[] {
  const rows = all(root, `[data-decides="${step.id}"] tbody tr`);
  const [first] = rows.length > 0 ? listClosingNotes({ group, rows }) : [];
  if (first === undefined) return [];
  first.id ||= `after-${group.id}`;
  return [{ id: first.id, title: t('next.notes') }];
}

/** Whether the heading is numbered or names the chosen tab, and has text but no step below it. */
function isInstruction(heading: HTMLElement): boolean {
  if (!isInChosenTab(heading)) return false;
  const start = heading.closest('.sl-heading-wrapper') ?? heading;
  if (!/^\d+\.\s/.test(heading.textContent) && findTab(heading) === undefined) return false;
  let hasText = false;
  for (let part = start.nextElementSibling; part !== null; part = part.nextElementSibling) {
    const inner = part.matches('h2, h3, h4') ? part : part.querySelector('h2, h3, h4');
    if (inner && inner.tagName <= heading.tagName) break;
    if (part.matches('.step, :has(.step)')) return false;
    hasText ||= part.textContent.trim() !== '';
  }
  return hasText;
}

/** Returns the tab that begins with this heading. */
function findTab(heading: Element): Element | undefined {
  const tab = heading.closest('[data-tab]');
  return tab?.firstElementChild?.contains(heading) ? tab : undefined;
}

/** A tab's own name, such as “Not yet”, says little without the heading above the tabs. */
function nameSection(heading: HTMLElement): Unread {
  const above = all(heading.closest('.facts-page') ?? heading, 'h2, h3').findLast(
    (other) => other.tagName < heading.tagName && precedes(other, heading),
  );
  const title = heading.textContent;
  return {
    id: heading.id,
    title: findTab(heading) && above ? `${above.textContent} (${title})` : title,
  };
}

function isInChosenTab(part: Element): boolean {
  return part.closest('[data-tab][hidden]') === null;
}

function precedes(one: Node, other: Node): boolean {
  return (one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
}
