// A project is all that diagnoses share: the pages, the target and the secrets.

import type { PlanOptions } from '../plan/plan-run.ts';
import { type AlertPages, openAlertPages } from '../project/alerts/alert-page.ts';
import { resolveTarget } from '../project/config/targets.ts';
import type { PageOptions } from '../project/pages/open-pages.ts';
import { environmentOf } from '../project/runs/prepare-runs.ts';
import { planningOptions } from '../project/runs/select-runs.ts';
import type { Io } from '../system/io.ts';
import type { Values } from './diagnosis.ts';

export interface Project extends AlertPages {
  readonly planning: PlanOptions;
  readonly env: Values;
  readonly cwd: string;
  /** Values to mask that no step gets. */
  readonly secrets: readonly string[];
}

export async function openProject(
  options: PageOptions & { readonly param?: Values },
  io: Io,
): Promise<Project> {
  const pages = await openAlertPages(options, io);
  const target = resolveTarget(options.target, pages.opened.settings.config);
  const planning = planningOptions(pages.opened, { param: options.param ?? {} }, { target, io });
  return {
    ...pages,
    planning: { ...planning, drill: false },
    env: environmentOf(pages.opened, io),
    cwd: io.cwd,
    secrets: [],
  };
}
