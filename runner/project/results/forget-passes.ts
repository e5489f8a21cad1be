// Removes the kept passes of runs that have failed since, whatever the command and its options were.
import { existsSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { RunbookReport } from '../../model/report.ts';
import type { Io } from '../../system/io.ts';
import { stateFolder } from '../../system/state-folder.ts';
import type { OpenedPages } from '../pages/open-pages.ts';
import { fnv1a } from '../pages/page-cache.ts';

interface NamedRun {
  readonly file: string;
  readonly scenario?: { readonly file: string } | undefined;
}

/** Below the folder of the config. */
export const verdictFolder = join(stateFolder, 'verdicts');

/** The keys of a run begin with this and a hyphen, however its paths are spelt and whatever its values are. */
export function identifyRun({ file, scenario }: NamedRun, root: string, cwd: string): string {
  const follow = (path: string): string => (existsSync(path) ? realpathSync(path) : path);
  const locate = (path: string): string => relative(follow(root), follow(resolve(cwd, path)));
  return fnv1a(JSON.stringify([locate(file), scenario && locate(scenario.file)]));
}

/** A run that never started says nothing about its page. */
export function forgetFailures(
  runs: readonly RunbookReport[],
  opened: OpenedPages,
  io: Io,
): Promise<void> {
  const failed = runs.filter(
    ({ outcome, flaky, steps }) =>
      flaky !== undefined ||
      outcome === 'fail' ||
      (outcome === 'error' && steps.some((step) => step.outcome !== 'skip')),
  );
  return forgetPasses(failed, opened, io);
}

export async function forgetPasses(
  runs: readonly NamedRun[],
  { settings: { folder } }: OpenedPages,
  io: Io,
): Promise<void> {
  const store = join(folder, verdictFolder);
  if (runs.length === 0 || !existsSync(store)) return;
  const failed = new Set(runs.map((run) => identifyRun(run, folder, io.cwd)));
  try {
    for (const name of readdirSync(store))
      if (failed.has(name.replace(/-.*/, ''))) rmSync(join(store, name), { force: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    await io.stderr.write(
      `note: an earlier pass could not be removed from \`${relative(io.cwd, store)}\` (${code}), so run with \`--fresh\`\n`,
    );
  }
}
