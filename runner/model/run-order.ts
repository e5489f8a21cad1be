// Selects the steps of a page by when they run.
import type { Runbook, SectionRole, Step } from './runbook.ts';

/** The steps of the sections with these roles, one role after the other. */
export function listSteps(
  { sections }: Pick<Runbook, 'sections'>,
  ...roles: readonly SectionRole[]
): readonly Step[] {
  return roles.flatMap((role) =>
    sections.filter((section) => section.role === role).flatMap(({ steps }) => steps),
  );
}

/** The steps below a heading *Rollback*, which undo the others. */
export function rollbackSteps(page: Pick<Runbook, 'sections'>): readonly Step[] {
  return listSteps(page, 'body').filter(({ isRollback }) => isRollback);
}

/** Those that a rollback takes in turn: all but the remedies of its own decisions. */
export function listRollbackPath(page: Pick<Runbook, 'sections'>): readonly Step[] {
  const steps = rollbackSteps(page);
  const rows = steps.flatMap(({ decision }) => decision?.rows ?? []);
  const own = rows.flatMap(({ action, link }) =>
    (action === 'remedy' || action === 'stop') && link?.page === '' ? (link.anchor ?? []) : [],
  );
  return steps.filter(({ remedy = '' }) => !own.includes(remedy));
}
