// A page as it is for one operator: without the other tabs, and with the chosen ones as plain sections.
import { allSteps } from '../model/outline.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { namesSetBy } from '../model/step-variables.ts';

/** Tabs whose parameter has no value yet, or is set by a step, are left to the run. */
export function withChosenTabs(page: Runbook, values: Readonly<Record<string, string>>): Runbook {
  const steps = allSteps(page);
  if (!steps.some(({ each }) => each?.some(({ only }) => only !== undefined))) return page;
  const open = steps.flatMap(namesSetBy);
  const choose = (step: Step): readonly Step[] => {
    const { each = [], ...plain } = step;
    const tabs = each.filter(
      ({ list, only }) => only !== undefined && list in values && !open.includes(list),
    );
    if (tabs.some(({ list, only }) => values[list] !== only)) return [];
    const loops = each.filter((loop) => !tabs.includes(loop));
    return [loops.length === 0 ? plain : { ...plain, each: loops }];
  };
  const sections = page.sections.map((section) => ({
    ...section,
    steps: section.steps.flatMap(choose),
  }));
  return { ...page, sections };
}
