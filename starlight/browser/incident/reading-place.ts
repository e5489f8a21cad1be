// Keeps what the reader is looking at in place while the page above it gets its controls.
import { all } from '../dom.ts';
import { findTarget } from '../tabs.ts';

const blocks = 'main :is(h2, h3, h4, p, li, tr, pre)';

/**
 * Changes the page, and scrolls so that the target of the link, or else the first block on the screen, has not moved.
 * A browser's own scroll anchoring does not reliably do that.
 */
export function keepReadingPlace(change: () => void): void {
  const places = listPlaces().map((part) => ({ part, top: readTop(part) }));
  change();
  // The change may have hidden or replaced a block.
  const kept = places.find(({ part }) => part.checkVisibility());
  const shift = kept ? readTop(kept.part) - kept.top : 0;
  // Any scrolling by a script would end the reader's own, such as a swipe that is still gliding.
  if (shift !== 0) scrollBy(0, shift);
}

/** Returns how many pixels at the top of the window the site's header covers. */
export function measureHeader(): number {
  return Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
}

function listPlaces(): readonly Element[] {
  const target = findTarget();
  const targets = target && readTop(target) >= 0 && readTop(target) < innerHeight ? [target] : [];
  // A reader at the top of the page stays there, and sees whatever is added.
  if (scrollY === 0) return targets;
  const covered = measureHeader();
  const onScreen = all(document, blocks).filter((block) => {
    if (!block.checkVisibility()) return false;
    const { top, bottom } = block.getBoundingClientRect();
    return bottom > covered && top < innerHeight;
  });
  return [...targets, ...onScreen];
}

function readTop(part: Element): number {
  return part.getBoundingClientRect().top;
}
