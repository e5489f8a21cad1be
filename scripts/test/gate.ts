// `npm test` and `npm run check`: one line for each stage. What passes in the first is not repeated by the second.
import { checks, pageChecks, runChecks } from './checks.ts';
import type { Count, Outcome } from './count.ts';
import { findProject, listTestFiles, matchesFilters } from './files.ts';
import { isTestFile } from './keys.ts';
import type { Options } from './options.ts';
import { readKeys, readPassed, remember, writePassed } from './passed.ts';
import { showStage } from './progress.ts';
import { isQuick } from './quick.ts';
import { buildSite, forgetSiteBuild } from './site-build.ts';
import type { SuiteRun } from './suite-run.ts';
import { needsSiteBuild, prepareHosts, runBrowser, runVitest } from './suites.ts';

const stages = [
  { name: 'checks', title: 'checks', run: runChecks },
  { name: 'runbooks', title: 'runbooks on real clusters', run: runVitest },
  { name: 'unit', title: 'unit tests', run: runVitest },
  { name: 'process', title: 'tests with real processes', run: runVitest },
  { name: 'machines', title: 'tests on machines', run: runVitest },
  { name: 'proof', title: 'containers and faults', run: runVitest },
  { name: 'browser', title: 'the site in a browser', run: runBrowser },
] as const;

export async function runGate(options: Options): Promise<Outcome> {
  const { size, filters, seed } = options;
  if (options.isFresh) {
    writePassed({});
    forgetSiteBuild();
  }
  const keys = await readKeys(seed);
  const known = size === 'check' && filters.length === 0 ? readPassed() : {};
  const { unchanged = [], due = [] } = Object.groupBy(chooseTests(options), (id) =>
    keys?.has(id) && known[id]?.key === keys.get(id) ? 'unchanged' : 'due',
  );
  console.log(`Testing with seed ${seed}; the whole output is in .cache/test/`);
  if (due.some((id) => id.endsWith('.process.test.ts') && !isQuick(id))) await prepareHosts();
  const counts: Count[] = [];
  for (const { name, title, run } of stages) {
    const ids = due.filter((id) => (isTestFile(id) ? findProject(id) : 'checks') === name);
    if (ids.length === 0) continue;
    // The build uses the core that the first stages leave idle. Only Astro's check cannot run beside it.
    if (needsSiteBuild(due) && !ids.includes('types of the site')) void buildSite();
    const suite: Omit<SuiteRun, 'onResult'> = {
      isFull: false,
      seed,
      log: `.cache/test/${name}.log`,
    };
    const count = await showStage(title, ids.length, (onResult) =>
      run(ids, { ...suite, onResult }),
    );
    counts.push(count);
    if (keys !== undefined) await remember(ids, count, keys, seed);
  }
  const reused = unchanged.reduce((sum, id) => sum + (known[id]?.tests ?? 0), 0);
  return { counts, notes: writeNotes(options, counts, reused), hasReused: reused > 0 };
}

/** Test files, and names of checks. */
function chooseTests({ size, filters, onlyChecks }: Options): readonly string[] {
  if (filters.length > 0) {
    const others = filters.filter((filter) => filter !== 'pages');
    const files = listTestFiles().filter(
      (file) => others.length > 0 && matchesFilters(file, others),
    );
    return [...(others.length < filters.length ? pageChecks : []), ...files];
  }
  const all = [...checks.map(({ name }) => name), ...(onlyChecks ? [] : listTestFiles())];
  return size === 'quick' ? all.filter(isQuick) : all;
}

function writeNotes(
  { size, filters }: Options,
  counts: readonly Count[],
  reused: number,
): string[] {
  if (filters.length > 0)
    return counts.some(({ passed, failed, leftOut = [] }) => passed + failed + leftOut.length > 0)
      ? []
      : [`No test matches. For the exhaustive ones: npm run test:full -- ${filters.join(' ')}`];
  if (size === 'quick')
    return ['More: `npm run check` before a merge, `npm run test:full` before a release.'];
  return reused === 0
    ? []
    : [`${reused} more have passed here and not changed since; \`-- --fresh\` runs them again.`];
}
