// Finds the text between a step and the end of its section. No link to a later step would bring it on the screen.

const nextPart = '.step, .loop, [data-tab], .tab-list';
const sectionEnd = '.sl-heading-wrapper, .fold, .remedy-end, .loop-foot';

/** `group` is the step's element, and `rows` are those of its table. */
export function listClosingNotes({
  group,
  rows,
}: {
  readonly group: Element;
  readonly rows: readonly Element[];
}): readonly Element[] {
  const notes: Element[] = [];
  let part = (rows[0]?.closest('table') ?? group).nextElementSibling;
  for (; part !== null && !part.matches(sectionEnd); part = part.nextElementSibling) {
    // That text introduces the next step, and is shown with it.
    if (part.matches(nextPart)) return [];
    if (part.matches('p, .starlight-aside') && part.textContent.trim() !== '') notes.push(part);
  }
  return notes;
}
