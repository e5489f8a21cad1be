// The order in which sections run: page order, except for setup, teardown and the drill.
import type { Runbook, Section, SectionRole, Step } from './runbook.ts';

/** Whether the section simulates the failure that the page is about, for training. */
export function isDrill({ title }: Pick<Section, 'title'>): boolean {
  return title === 'Drill';
}

/** The steps of the section *Drill*, and those that the page marks as the drill's. */
export function drillSteps({ sections }: Pick<Runbook, 'sections'>): readonly Step[] {
  return sections.flatMap((section) =>
    section.steps.filter(({ isDrillOnly }) => isDrill(section) || isDrillOnly === true),
  );
}

/** Not *Roll back the release*, which is what some pages are for. */
const rollbackTitle = /^(?:\d+[.)] )?roll[ -]?back(?: (?:procedure|plan|steps))?(?:$|:| \()/i;

/** The steps below a heading *Rollback*, which undo the others. Those of a branch run when the branch does. */
export function rollbackSteps(page: Pick<Runbook, 'title' | 'sections'>): readonly Step[] {
  return page.sections.flatMap(({ role, title, steps }) =>
    steps.filter(
      (step) =>
        role === 'body' &&
        step.branch === undefined &&
        (rollbackTitle.test(title) ||
          (step.title !== page.title && rollbackTitle.test(step.title))),
    ),
  );
}

/** Those that a rollback takes in turn: all but the remedies of its own decisions. */
export function listRollbackPath(page: Pick<Runbook, 'title' | 'sections'>): readonly Step[] {
  const steps = rollbackSteps(page);
  const rows = steps.flatMap(({ decision }) => decision?.rows ?? []);
  const own = rows.flatMap(({ action, link }) =>
    (action === 'remedy' || action === 'stop') && link?.page === '' ? (link.anchor ?? []) : [],
  );
  return steps.filter(({ remedy = '' }) => !own.includes(remedy));
}

/**
 * The sections of one role in run order. A *Drill* causes the failure that the *Steps* fix, so it runs before them
 * wherever it is on the page. Usually it is at the end, where it does not distract readers in a real incident.
 */
export function inRunOrder(sections: readonly Section[], role: SectionRole): readonly Section[] {
  const inPageOrder = sections.filter((section) => section.role === role);
  const drill = inPageOrder.findIndex(isDrill);
  const steps = inPageOrder.findIndex(({ title }) => title === 'Steps');
  if (steps === -1 || drill < steps) return inPageOrder;
  return [
    ...inPageOrder.slice(0, steps),
    ...inPageOrder.slice(drill, drill + 1),
    ...inPageOrder.slice(steps, drill),
    ...inPageOrder.slice(drill + 1),
  ];
}

/** The `before` of a branch. It is on its first step on the page, which runs later than its steps in the *Drill*. */
export function leavesBefore(steps: readonly Step[], name: string): string | undefined {
  return steps.find(({ branch }) => branch?.name === name && branch.leavesBefore !== undefined)
    ?.branch?.leavesBefore;
}
