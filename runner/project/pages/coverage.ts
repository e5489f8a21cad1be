// Which scenarios test a page: its own, and those of the pages that lead to it.
import { collectTestNames, type TestNames } from '../../plan/check-scenario.ts';
import type { Library } from '../../plan/library.ts';
import type { Links } from './load-links.ts';
import type { FoundScenario } from './load-scenarios.ts';

/** By file, what the scenarios that reach it have. A page that none reaches is missing. */
export async function mapCoverage(
  scenarios: readonly FoundScenario[],
  links: Links,
): Promise<ReadonlyMap<string, TestNames>> {
  const byReach = new Map<Library | string, FoundScenario[]>();
  for (const scenario of scenarios) {
    if (scenario.page === undefined) continue;
    const reach = (await links.libraryOf(scenario.page)) ?? scenario.page.runbook.file;
    if (!byReach.has(reach)) byReach.set(reach, []);
    byReach.get(reach)?.push(scenario);
  }
  const coverage = new Map<string, TestNames>();
  for (const [reach, tests] of byReach) {
    const names = collectTestNames(tests);
    // Pages that the same scenarios reach share one entry.
    const merged = new Map<TestNames, TestNames>();
    for (const file of typeof reach === 'string' ? [reach] : reach.pages.keys()) {
      const earlier = coverage.get(file);
      if (earlier && !merged.has(earlier)) merged.set(earlier, mergeNames(earlier, names));
      coverage.set(file, (earlier && merged.get(earlier)) ?? names);
    }
  }
  return coverage;
}

function mergeNames(earlier: TestNames, later: TestNames): TestNames {
  return {
    variables: new Map([...later.variables, ...earlier.variables]),
    functions: new Map([...earlier.functions, ...later.functions]),
    words: new Map([...earlier.words, ...later.words]),
    exports: new Set([...earlier.exports, ...later.exports]),
  };
}
