// Digests what the tests of a project depend on if its config has no `inputs.files`. Nobody can tell what a command reads,
// so that is every file that git does not ignore, apart from pages and the runner's own outputs.
import { dirname, relative, resolve } from 'node:path';
import type { Plan } from '../../model/plan.ts';
import { isMarkdown } from '../../results/files/input-files.ts';
import { findRedirects, noteOwnOutputs, readOwnOutputs } from '../../results/files/own-outputs.ts';
import { listProjectFiles } from '../../system/project-files.ts';
import { isOutside } from '../../system/repository.ts';
import type { LoadedConfig } from '../config/config.ts';

/** Returns a digest for each plan, which is undefined where the files cannot be told. */
export function digestUndeclared(
  plans: readonly Plan[],
  settings: LoadedConfig,
  cwd: string,
  digestFiles: (files: readonly string[]) => string,
): ReadonlyMap<Plan, string | undefined> {
  const known = new Map<string, string | undefined>();
  const digestProject = (folder: string): string | undefined => {
    if (!known.has(folder)) known.set(folder, tryToDigest(folder, settings, digestFiles));
    return known.get(folder);
  };
  const digestPlan = ({ runbook }: Plan): string | undefined => {
    // A page may be called from outside its project, and have its scripts beside it.
    const beside = dirname(resolve(cwd, runbook.file));
    const folders = [settings.folder, ...(isBelow(settings.folder, beside) ? [] : [beside])];
    const digests = folders.map(digestProject);
    return digests.includes(undefined) ? undefined : digests.join(' ');
  };
  return new Map(plans.map((plan) => [plan, digestPlan(plan)]));
}

/** Nobody has named these files, so one that cannot be read is no mistake. Its tests just never hold. */
function tryToDigest(
  folder: string,
  settings: LoadedConfig,
  digestFiles: (files: readonly string[]) => string,
): string | undefined {
  try {
    const files = listProjectFiles(folder);
    return files && digestFiles(keepInputs(files, settings));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).path === undefined) throw error;
    return undefined;
  }
}

function keepInputs(files: readonly string[], { config, folder: root }: LoadedConfig) {
  const redirects = findRedirects(files);
  noteOwnOutputs(root, redirects);
  const outputs = new Set([...readOwnOutputs(root), ...redirects]);
  const site = config.site && resolve(root, config.site.folder);
  const isPage = (file: string): boolean =>
    site !== undefined && isMarkdown(file) && isBelow(site, file);
  return files.filter((file) => !outputs.has(file) && !isPage(file));
}

function isBelow(folder: string, path: string): boolean {
  return !isOutside(relative(folder, path));
}
