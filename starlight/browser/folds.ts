// Opens the folds around a place on the page, so that every link leads to something visible.
import { findTarget } from './tabs.ts';

export function startFolds(): void {
  const reveal = (): void => {
    const target = findTarget();
    if (target && openFolds(target)) target.scrollIntoView();
  };
  addEventListener('hashchange', reveal);
  reveal();
}

/** Returns whether one of them was closed. The heading of a fold stands before its `details`, and opens it too. */
export function openFolds(place: Element): boolean {
  let wasClosed = false;
  for (let part: Element | null = place; part !== null; part = part.parentElement) {
    const fold = part.matches('.fold') ? part.querySelector(':scope > details') : part;
    if (!(fold instanceof HTMLDetailsElement) || fold.open) continue;
    fold.open = true;
    wasClosed = true;
  }
  return wasClosed;
}
