// Picks the scenario of an exercise.
import { relative, resolve } from 'node:path';
import { NothingToDo, UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { isFile } from '../../project/alerts/alert-page.ts';
import { loadConfig } from '../../project/config/config.ts';
import { collectNeededFiles } from '../../project/pages/load-pages.ts';
import { type OpenedPages, openPages, type PageOptions } from '../../project/pages/open-pages.ts';
import { type Candidate, completeRuns, outlineRuns } from '../../project/runs/plan-page.ts';
import { environmentOf, refusePages } from '../../project/runs/prepare-runs.ts';
import { meetRequirements } from '../../project/runs/requirements.ts';
import { planningOptions } from '../../project/runs/select-runs.ts';
import type { Io } from '../../system/io.ts';

const hint = 'an exercise needs a scenario with a fixture; see `runbook explain scenarios`';

/** Undefined if its files have mistakes, which have been printed then. */
export async function chooseExercise(
  wanted: readonly string[],
  options: PageOptions & { readonly seed: number },
  io: Io,
): Promise<{ readonly plan: Plan; readonly opened: OpenedPages } | undefined> {
  const { seed } = options;
  const word = wanted[seed % wanted.length];
  const { config, folder } = await loadConfig(options.config, io.cwd);
  const all = (config.pages ?? [io.cwd]).map(
    (path) => relative(io.cwd, resolve(folder, path)) || '.',
  );
  const isPath = word !== undefined && isFile(word, io.cwd);
  // Never the config's `defaultTarget`: a scenario breaks its system.
  const opened = await openPages(isPath ? [word] : all, { ...options, target: 'local' }, io);
  const planning = planningOptions(opened, { seed }, { target: undefined, io });
  // Without a fixture, the Cause acts on this host, so such a scenario must be named.
  const runs = outlineRuns(
    opened.pages.filter(({ scenarios }) => scenarios),
    planning,
  ).filter(
    ({ plan: { scenario, fixture } }) =>
      scenario && (fixture || resolve(io.cwd, scenario.file) === resolve(io.cwd, word ?? '')),
  );
  const { met } = meetRequirements(
    isPath ? runs : selectByAlert(runs, word),
    environmentOf(opened, io),
  );
  const run = met[Math.floor(seed / Math.max(1, wanted.length)) % met.length];
  const scenarios =
    run?.page.scenarios?.filter(({ scenario }) => scenario.file === run.plan.scenario?.file) ?? [];
  const files = collectNeededFiles(run ? [{ ...run.page, scenarios }] : opened.pages);
  // A warning could give the cause away.
  const diagnostics = opened.diagnostics.filter(
    ({ file, severity }) => severity === 'error' && files.has(file),
  );
  if (await refusePages({ ...opened, diagnostics }, io)) return undefined;
  const plan = run && completeRuns([run], planning)[0]?.plan;
  if (plan === undefined) throw new NothingToDo('There is no scenario to train on', hint);
  // The page's Teardown belongs to the steps that the person replaces.
  return {
    opened,
    plan: { ...plan, phases: plan.phases.filter(({ kind }) => kind !== 'teardown') },
  };
}

function selectByAlert(
  runs: readonly Candidate[],
  wanted: string | undefined,
): readonly Candidate[] {
  const alertOf = ({ plan }: Candidate) => plan.scenario?.facts.alert;
  const incidents = runs.filter(alertOf);
  if (wanted === undefined) return incidents.length > 0 ? incidents : runs;
  const found = incidents.filter((run) => alertOf(run) === wanted);
  if (found.length > 0) return found;
  const known = [...new Set(incidents.map(alertOf))].sort().join(', ');
  throw new UserError(
    `There is no exercise for \`${wanted}\`${known && `, only for ${known}`}`,
    hint,
  );
}
