// A check that has stopped may also have stopped the builds of the site, so the reader's clock says when it is old.

export function showOldChecks(root: HTMLElement): void {
  for (const note of root.querySelectorAll<HTMLElement>('[data-old-from]'))
    if (Date.now() >= Number(note.getAttribute('data-old-from'))) note.hidden = false;
}
