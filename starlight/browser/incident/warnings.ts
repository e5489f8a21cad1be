// Knows which warnings the reader has seen, so that Next lands on the first of the others, and not below it.
import { all } from '../dom.ts';
import { measureHeader } from './reading-place.ts';
import type { Session } from './session.ts';

const callouts = '.starlight-aside--caution, .starlight-aside--danger';
const textStart = '.facts-page > :first-child';
const seen = new WeakSet<Element>();

/** A warning counts as seen once nearly all of it has been on the screen, above the bar. */
export function watchWarnings({ pages }: Session): void {
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, intersectionRatio } of entries)
        if (intersectionRatio >= 0.9) seen.add(target);
    },
    { threshold: 0.9, rootMargin: '0px 0px -10% 0px' },
  );
  for (const { root } of pages)
    for (const warning of all(root, `${textStart}, ${callouts}`)) observer.observe(warning);
}

/**
 * Returns the first warning that the reader has not seen, and that is above the screen now that it shows this step. It
 * then counts as seen. The warnings of a step are the callouts that introduce it, and on a page that is new to the reader,
 * those of its opening. Any sentence there may be a warning too, so the way to a page's first step begins at its text.
 */
export function takeUnseenWarning(session: Session, step: HTMLElement): HTMLElement | undefined {
  const page = session.pages.find(({ root }) => root.contains(step));
  if (page === undefined || session.current === undefined) return undefined;
  const parts = all(page.root, `${textStart}, .step, ${callouts}`).filter(
    (part) => !part.closest('[data-tab][hidden]') && !part.parentElement?.closest('.step'),
  );
  const isStep = (part: Element): boolean => part.matches('.step');
  const above = parts.slice(0, Math.max(0, parts.indexOf(step)));
  const opening = parts.slice(0, parts.findIndex(isStep));
  const introduction = above.slice(above.findLastIndex(isStep) + 1);
  const fold = step.closest('.fold');
  const warning = [
    ...(isNew(session, page.file) ? opening : []),
    ...introduction.filter((part) => part.closest('.fold') === fold),
  ].find((part) => {
    const isWanted = part.matches(callouts) || (isNew(session, page.file) && !above.some(isStep));
    return isWanted && !seen.has(part) && isAboveScreen(part);
  });
  // A page that opens an incident shows its target twice before it is first drawn.
  if (warning) requestAnimationFrame(() => seen.add(warning));
  return warning;
}

function isAboveScreen(part: Element): boolean {
  return part.checkVisibility() && part.getBoundingClientRect().top < measureHeader() - 1;
}

/** What a colleague has done on the page, before handing over, does not count. */
function isNew({ current }: Session, file: string): boolean {
  const entries = current?.incident.entries ?? [];
  return !entries
    .slice(entries.findLastIndex(({ kind }) => kind === 'import') + 1)
    .some((entry) => (entry.kind === 'result' || entry.kind === 'copy') && entry.file === file);
}
