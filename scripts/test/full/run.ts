// `npm run test:full`: chooses what each part runs, and runs the parts in turn.
import type { Outcome } from '../count.ts';
import { matchesFilters } from '../files.ts';
import type { Options } from '../options.ts';
import { hashTree } from '../passed.ts';
import { forgetSiteBuild } from '../site-build.ts';
import { prepareHosts } from '../suites.ts';
import { type Part, parts } from './parts.ts';
import { listDue, type PartRun, resetPart, runPart } from './run-part.ts';
import { summarizeParts } from './summary.ts';

const results = '.cache/full';

export async function runFull(options: Options): Promise<Outcome> {
  const tree = await hashTree();
  const runs: (PartRun & { readonly part: Part })[] = [];
  for (const part of parts.filter(({ name }) => options.parts.includes(name))) {
    const ids = await chooseIds(part, options);
    if (ids.length > 0)
      runs.push({ part, ids, tree, seed: options.seed, folder: `${results}/${part.name}` });
  }
  // All at the start: a run that is interrupted must not find the passes of an older one.
  if (!options.resumes) runs.forEach(resetPart);
  // The site also shows the verdicts of local runs, which no hash of the checkout covers.
  forgetSiteBuild();
  const [due, all] = [runs.flatMap(listDue).length, runs.flatMap(({ ids }) => ids).length];
  console.log(`Running ${due} of ${all} files and scenarios; results and logs are in ${results}/`);
  if (runs.some((run) => run.part.usesHosts && listDue(run).length > 0)) await prepareHosts();
  for (const run of runs) await runPart(run);
  return summarizeParts(runs);
}

async function chooseIds(part: Part, options: Options): Promise<readonly string[]> {
  const { filters, shard } = options;
  if (part.isByName && filters.length > 0 && options.parts.length === parts.length) return [];
  const ids = (await part.list()).filter((id) => matchesFilters(id, filters));
  return ids.filter((_, at) => at % shard.of === shard.index - 1);
}
