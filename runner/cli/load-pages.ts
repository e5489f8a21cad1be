// Reads, parses and checks all pages with their fixtures, scenarios and linked pages before anything runs.
import { sep } from 'node:path';
import type { Diagnostic } from '../model/diagnostic.ts';
import type { Runbook } from '../model/runbook.ts';
import { checkLeaks, type ScenarioFiles } from '../plan/check-scenario.ts';
import type { Library } from '../plan/library.ts';
import type { PageFile } from './collect-files.ts';
import { Links } from './load-links.ts';
import { type FoundScenario, Scenarios } from './load-scenarios.ts';
import { type LoadOptions, PageFiles, type ReadFile } from './page-files.ts';

export interface LoadedPage {
  readonly runbook: Runbook;
  /** Present if the page names a fixture and the file was found. */
  readonly fixture?: Runbook;
  /** Present if the page has a decision. */
  readonly library?: Library;
  /** Absent: none. */
  readonly scenarios?: readonly ScenarioFiles[];
  /** Whether only scenarios may test it, its own or those of pages that lead to it. Absent: it runs by itself. */
  readonly needsScenario?: boolean;
}

export interface LoadedPages {
  readonly pages: readonly LoadedPage[];
  /** Of the pages and of all that they need, grouped by file. */
  readonly diagnostics: readonly Diagnostic[];
  /** Content of these files, by the path used in diagnostics. */
  readonly sources: ReadonlyMap<string, string>;
}

export interface PagesOptions extends LoadOptions {
  /** The pages will be followed on a live system, so their scenarios do not matter. Default false. */
  readonly isLive?: boolean;
  /** Absolute paths that the caller has named. A scenario below one of them is reported even if it has no page. */
  readonly within?: readonly string[];
}

/** A scenario among `files` stands for its page with only the scenarios that are named. */
export async function loadPages(
  files: readonly PageFile[],
  options: PagesOptions,
): Promise<LoadedPages> {
  const read = new PageFiles(options);
  const links = new Links(read);
  const scenarios = new Scenarios(read, links);
  const given: ReadFile[] = [];
  // First, so that they keep the paths by which the caller knows them.
  for (const file of files) given.push(await read.open(file));
  const wanted = new Map<ReadFile, 'all' | readonly FoundScenario[]>();
  for (const file of given) {
    const found = file.runbook.scenario && !options.isLive ? await scenarios.of(file) : undefined;
    const earlier = wanted.get(found?.page ?? file) ?? [];
    wanted.set(found?.page ?? file, found?.page && earlier !== 'all' ? [...earlier, found] : 'all');
  }
  const pages: LoadedPage[] = [];
  const tests = new Map<string, Set<FoundScenario>>();
  for (const [file, chosen] of wanted) {
    const isTested = file.runbook.runbook !== undefined && options.isLive !== true;
    const around = chosen === 'all' ? (isTested ? await scenarios.around(file) : []) : chosen;
    await noteTests(around, links, tests);
    const own = around.filter(({ page }) => page === file);
    const [fixture, library] = [await links.fixtureOf(file), await links.libraryOf(file)];
    const reaching = [...(tests.get(file.runbook.file) ?? [])];
    const isBare = file.runbook.runbook?.fixture === undefined;
    if (isBare && reaching.length > 0) file.diagnostics.push(...checkLeaks(file.runbook, reaching));
    pages.push({
      runbook: file.runbook,
      ...(fixture && { fixture }),
      ...(library && { library }),
      ...(own.length > 0 && { scenarios: own }),
      ...((chosen !== 'all' || (isBare && reaching.length > 0)) && { needsScenario: true }),
    });
  }
  const isWithin = ({ absolute }: ReadFile): boolean =>
    (options.within ?? []).some((path) => absolute.startsWith(`${path}${sep}`));
  for (const { file, page } of scenarios.known)
    if (page === undefined && !wanted.has(file) && isWithin(file))
      pages.push({ runbook: file.runbook });
  const needed = new Set(pages.flatMap(filesOf));
  const shown = read.all.filter(({ runbook }) => needed.has(runbook.file));
  return {
    pages,
    diagnostics: shown.flatMap(({ diagnostics }) => diagnostics.toSorted(byPlace)),
    sources: new Map(shown.map(({ runbook, source }) => [runbook.file, source])),
  };
}

/** The files that must be free of errors for all of its runs. */
export function filesOf({
  runbook,
  fixture,
  library,
  scenarios = [],
}: LoadedPage): readonly string[] {
  const tests = scenarios.flatMap((each) => [each.scenario, each.fixture]);
  const linked = [...(library?.pages.values() ?? [])].filter((page) => page.runbook !== undefined);
  return [runbook, fixture, ...tests, ...linked].flatMap((page) => page?.file ?? []);
}

/** Adds each scenario to its page, and to the pages to which that one leads. */
async function noteTests(
  found: readonly FoundScenario[],
  links: Links,
  tests: Map<string, Set<FoundScenario>>,
): Promise<void> {
  for (const scenario of found) {
    const { page } = scenario;
    if (page === undefined || tests.get(page.runbook.file)?.has(scenario)) continue;
    const library = await links.libraryOf(page);
    for (const file of library?.pages.keys() ?? [page.runbook.file])
      tests.set(file, (tests.get(file) ?? new Set()).add(scenario));
  }
}

function byPlace(a: Diagnostic, b: Diagnostic): number {
  return a.span.line - b.span.line || a.span.column - b.span.column;
}
