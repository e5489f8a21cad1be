// A project is all that diagnoses share: the pages, the target and the secrets.

import type { Masker } from '../../mask/masker.ts';
import { createMasker } from '../../mask/plan-masker.ts';
import { shortestSecret } from '../../model/parameter-value.ts';
import type { PlanOptions } from '../../plan/plan-run.ts';
import { type AlertPages, openAlertPages } from '../../project/alerts/alert-page.ts';
import { resolveTarget } from '../../project/config/targets.ts';
import type { PageOptions } from '../../project/pages/open-pages.ts';
import { environmentOf } from '../../project/runs/prepare-runs.ts';
import { planningOptions } from '../../project/runs/select-runs.ts';
import type { Io } from '../../system/io.ts';
import type { Values } from './diagnosis.ts';

export interface Project extends AlertPages {
  readonly planning: PlanOptions;
  readonly env: Values;
  readonly cwd: string;
  readonly io: Io;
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
    planning: { ...planning, isLive: true },
    env: environmentOf(pages.opened, io),
    cwd: io.cwd,
    io,
    secrets: [],
  };
}

/** An alert's sender chooses how long its labels are, so only this much of one is looked at. */
const charactersMax = 8_000;

/** Returns a masker that knows the secrets of every page, because an alert may be refused before its page is planned. */
export function createAlertMasker(project: Project, labels: Values): Masker {
  const { env, planning, opened, secrets } = project;
  const sources = [
    env,
    planning.target?.env ?? {},
    planning.supplied ?? {},
    planning.given ?? {},
    labels,
  ];
  const masker = createMasker(...sources);
  const declared = opened.pages
    .flatMap(({ runbook: page }) => page.runbook?.parameters ?? [])
    .flatMap(({ type, name, label = name }) => (type === 'secret' ? [name, label] : []))
    .concat(planning.secrets ?? []);
  for (const [name, value] of sources.flatMap((source) => Object.entries(source))) {
    if (declared.includes(name) && value.length >= shortestSecret)
      masker.add(name, value.slice(0, charactersMax));
  }
  for (const value of secrets) masker.add('', value);
  return masker;
}

/** Masks text that does not come from a step, such as a title or an error. */
export function maskText(text: string, project: Project, labels: Values): string {
  return createAlertMasker(project, labels).mask(text.slice(0, charactersMax));
}
