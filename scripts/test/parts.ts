// The parts of the test commands. Each has a line in the output and a log.
import { checks, runChecks } from './checks.ts';
import type { Count } from './count.ts';
import { listBrowserFiles, listVitestFiles } from './files.ts';
import { mutationAreas } from './mutation-areas.ts';
import type { SuiteRun } from './suite-run.ts';
import { measureCoverage, runBrowser, runMutants, runVitest } from './suites.ts';

export interface Part {
  readonly name: string;
  /** What its line shows instead of the name. */
  readonly title?: string;
  /** What gets a result of its own: test files, scenarios, or names. */
  readonly list: () => readonly string[] | Promise<readonly string[]>;
  readonly run: (ids: readonly string[], suite: SuiteRun) => Promise<Count>;
  readonly usesHosts?: boolean;
  /** Its results are not of files, so a filter selects one only if the part is named. */
  readonly isByName?: true;
}

function defineFiles(name: string, projects = [name]): Part {
  return {
    name,
    list: () => listVitestFiles(projects),
    run: runVitest,
    usesHosts: !projects.includes('quick'),
  };
}

/** `file` has one test for each scenario in TEST_SCENARIOS. */
function defineScenarios(
  name: string,
  file: string,
  takes: (tags: readonly string[]) => boolean,
): Part {
  return {
    name,
    list: async () => {
      const { listAllScenarios } = await import('../verify/scenarios.ts');
      return (await listAllScenarios()).filter(({ tags }) => takes(tags)).map((one) => one.file);
    },
    run: (ids, suite) =>
      runVitest([`test/scenarios/${file}.process.test.ts`], {
        ...suite,
        env: { TEST_SCENARIOS: ids.join('\n'), TEST_PART: name },
      }),
    usesHosts: true,
  };
}

const runsAnywhere = (tags: readonly string[]): boolean =>
  !tags.includes('machines') && !tags.includes('kubernetes');

const checksPart: Part = {
  name: 'checks',
  list: () => checks.map(({ name }) => name),
  run: runChecks,
  isByName: true,
};

const browserPart: Part = { name: 'browser', list: listBrowserFiles, run: runBrowser };

export const quickParts: readonly Part[] = [
  // The recorded runs are left to `npm test -- pages`: after most edits of a program, only machines can decide.
  { ...checksPart, title: 'the pages', list: () => ['runbooks'] },
  { ...defineFiles('quick'), title: 'quick tests' },
];

export const partsOfCheck: readonly Part[] = [
  checksPart,
  { ...defineFiles('runbooks'), title: 'runbooks on real clusters' },
  { ...defineFiles('unit', ['quick', 'unit']), title: 'unit tests' },
  { ...defineFiles('process', ['isolated', 'process']), title: 'tests with real processes' },
  { ...defineFiles('machines'), title: 'tests on machines' },
  { ...defineFiles('proof'), title: 'containers and faults' },
  { ...browserPart, title: 'the site in a browser' },
];

/** Each can run alone. The scenarios come early: they find the most. */
export const fullParts: readonly Part[] = [
  checksPart,
  defineFiles('unit', ['quick', 'unit']),
  defineScenarios('scenarios', 'best-hosts', (tags) => !tags.includes('kubernetes')),
  defineScenarios(
    'interruptions',
    'interruptions',
    (tags) => tags.includes('interruptible') && !tags.includes('kubernetes'),
  ),
  defineScenarios('controls', 'controls', (tags) => !tags.includes('kubernetes')),
  defineScenarios('namespaces', 'other-hosts', runsAnywhere),
  defineScenarios('loopback', 'other-hosts', runsAnywhere),
  defineFiles('process', ['runbooks', 'isolated', 'process']),
  defineFiles('machines'),
  defineFiles('proof'),
  defineScenarios('kubernetes', 'kubernetes', (tags) => tags.includes('kubernetes')),
  defineScenarios('kubernetes-controls', 'kubernetes-controls', (tags) =>
    tags.includes('kubernetes'),
  ),
  browserPart,
  { name: 'coverage', list: () => ['coverage'], run: measureCoverage, isByName: true },
  { name: 'mutants', list: () => Object.keys(mutationAreas), run: runMutants, isByName: true },
];
