// Reduces a page to what a browser needs to follow it.

import { allSteps, includeUndos } from '../../model/outline.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import type { ShellFacts } from '../../model/shell-facts.ts';
import { usedNames } from '../../model/used-names.ts';
import { withRecognisedChanges } from '../../page/check/changes/recognise.ts';
import { listExposures } from '../../page/check/taint/tracker.ts';
import { outgoingLinks } from '../../plan/library.ts';
import type { PublishedPage } from './library.ts';

/** `findFile` returns the file that a link means. */
export function publishPage(
  page: Runbook,
  url: string,
  findFile: (link: string) => string | undefined,
): PublishedPage {
  const sections = withRecognisedChanges(page).sections.map((section) => ({
    ...section,
    steps: section.steps.map(trimStep),
  }));
  const links = outgoingLinks(page).map((link) => [link, findFile(link) ?? '']);
  const exposures = indexExposures(page);
  return { ...page, sections, url, links: Object.fromEntries(links), exposures };
}

/** A browser has no parser for the shell. A reader also copies the steps that the runner skips or leaves to a person. */
function indexExposures(page: Runbook): PublishedPage['exposures'] {
  const steps = includeUndos(allSteps(page));
  const byStep = steps.flatMap((step, at) => {
    // The commands of a transcript are copied together, so a value may pass from one to the next.
    const first = steps.findLastIndex((other, index) => index < at && !other.mergesStderr) + 1;
    const copied = step.mergesStderr ? steps.slice(first, at + 1) : [step];
    const code = copied.map((each) => (each.language === 'shell' ? each.code : each.command));
    const text = code.join('\n');
    const byName = [...new Set(text.match(/[A-Za-z_]\w*/g))]
      .filter(
        (name) => copied.some((each) => usedNames(each).includes(name)) || /^[A-Z_\d]+$/.test(name),
      )
      .map((name) => [name, listExposures(text, name)] as const)
      .filter(([, places]) => places.length > 0);
    return byName.length > 0 ? [[step.id, Object.fromEntries(byName)] as const] : [];
  });
  return Object.fromEntries(byStep);
}

/** The browser shows no positions, and equal ones compress well. A row's last cell is also its title. */
function trimStep(step: Step): Step {
  const { span, decision, undo, shell } = step;
  const rows = decision?.rows.map((row) => ({ ...row, span, cells: row.cells.slice(0, -1) }));
  return {
    ...step,
    expectations: step.expectations.map((expectation) => ({ ...expectation, span })),
    ...(rows && { decision: { ...decision, rows, span } }),
    ...(shell && { shell: trimFacts(shell) }),
    ...(undo && { undo: trimStep(undo) }),
  };
}

/** The browser only follows variables from one step to the next. */
function trimFacts({
  calls: _,
  functions: __,
  loaders: ___,
  writes,
  ...facts
}: ShellFacts): ShellFacts {
  const kept = writes?.filter(({ isTemporary }) => !isTemporary).map(({ name }) => ({ name }));
  return kept?.length ? { ...facts, writes: kept } : facts;
}
