// The directory is part of the place of a change. On a target without a `shell`, it is often a folder of the operator's
// checkout, and a colleague who cannot enter that has the same folder in their own.
import { existsSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Plan } from '../../../model/plan.ts';
import type { ReachedStep } from '../../../run/step-controller.ts';
import type { Journal } from '../../log/journal.ts';
import { isInsideFolder } from '../hand-over/distrust.ts';
import type { JournalHome } from '../journal/home.ts';
import { listStepEntries } from '../journal/step-entries.ts';

/** Returns the folder of the project, if the steps run on the operator's computer. */
export function findCheckout({ target }: Plan, { root }: JournalHome): string | undefined {
  return target?.prefix.length ? undefined : realpathSync(root);
}

/** Returns the path of the directory in the checkout, if it is there. */
export function locateInCheckout(
  directory: string | null | undefined,
  checkout: string | undefined,
): string | undefined {
  if (!directory || checkout === undefined || !existsSync(directory)) return undefined;
  const folder = relative(checkout, realpathSync(directory));
  return isInsideFolder(folder) ? folder || '.' : undefined;
}

export interface UndoDirectory {
  /** Present if the undo would act in another directory than its change. */
  readonly directories?: { readonly recorded: string; readonly now: string };
  readonly warning?: string;
}

/** The walk has tried to enter the directory of the change by now. */
export async function settleUndoDirectory(
  { undoes, inspect }: ReachedStep,
  journal: Journal,
  checkout: string | undefined,
): Promise<UndoDirectory> {
  const recorded = undoes?.change.values['PWD'];
  if (!recorded) return {};
  const enter = async (directory?: string) =>
    (await inspect({ keepsLoss: true, directory })).directory ?? 'unknown';
  const now = await enter();
  if (now === recorded) return {};
  const entry = listStepEntries(journal).findLast(({ change }) => change?.at === undoes.change.at);
  const { folder } = entry?.change ?? {};
  const own = checkout && folder && isInsideFolder(folder) && join(checkout, folder);
  if (!own || (await enter(own)) !== own) return { directories: { recorded, now } };
  if (own === recorded) return {};
  return {
    warning: `The change ran in another checkout, in \`${recorded}\`. Its undo runs in the same folder of yours, and does not reach the files there.`,
  };
}
