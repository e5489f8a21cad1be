// Reads, parses and checks all pages with their fixtures, scenarios and linked pages before anything runs.

import { dirname } from 'node:path';
import type { Diagnostic } from '../../model/diagnostic.ts';
import type { Runbook } from '../../model/runbook.ts';
import { checkLeaks, type ScenarioFiles } from '../../plan/check-scenario.ts';
import type { Library } from '../../plan/library.ts';
import { isCopy } from '../site/layout.ts';
import type { PageFile } from './collect-files.ts';
import { mapCoverage } from './coverage.ts';
import { Links } from './load-links.ts';
import { type FoundScenario, Scenarios } from './load-scenarios.ts';
import { Translations } from './load-translations.ts';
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
  /** Whether it has neither a fixture nor a scenario, although pages around it have scenarios. Absent: no. */
  readonly lacksTest?: boolean;
}

export interface LoadedPages {
  readonly pages: readonly LoadedPage[];
  /** Of the pages and of all that they need, grouped by file. */
  readonly diagnostics: readonly Diagnostic[];
  /** Content of these files, by the path used in diagnostics. */
  readonly sources: ReadonlyMap<string, string>;
  /** Scenarios without a page that are not among `pages`, because the caller has named single files. */
  readonly orphans?: readonly string[];
}

export interface PagesOptions extends LoadOptions {
  /** The pages will be followed on a live system, so their scenarios do not matter. Default false. */
  readonly isLive?: boolean;
  /** For checks, which run nothing: translations are loaded beside their originals. Default false. */
  readonly keepsTranslations?: boolean;
  /** Absolute paths of the folders that were searched for pages. With any, a scenario without a page is an error. */
  readonly within?: readonly string[];
}

/** A scenario among `files` stands for its page with only the scenarios that are named. */
export async function loadPages(
  files: readonly PageFile[],
  options: PagesOptions,
): Promise<LoadedPages> {
  const read = new PageFiles(options.isLive ? relaxForLiveRun(options) : options);
  const links = new Links(read);
  const scenarios = new Scenarios(read, links);
  const translations = new Translations(read);
  const given = await openGiven(files, read, translations, options);
  const wanted = new Map<ReadFile, 'all' | readonly FoundScenario[]>();
  for (const file of given) {
    const found = file.runbook.scenario && !options.isLive ? await scenarios.of(file) : undefined;
    const earlier = wanted.get(found?.page ?? file) ?? [];
    wanted.set(found?.page ?? file, found?.page && earlier !== 'all' ? [...earlier, found] : 'all');
  }
  const { isLive = false, within = [] } = options;
  const whole = [...wanted].flatMap(([{ runbook, absolute }, chosen]) =>
    chosen === 'all' && runbook.runbook ? dirname(absolute) : [],
  );
  for (const folder of new Set(isLive ? [] : [...whole, ...within])) await scenarios.search(folder);
  const byPage = Map.groupBy(scenarios.known, ({ page }) => page);
  const coverage = await mapCoverage(scenarios.known, links);
  const pages: LoadedPage[] = [];
  for (const [file, chosen] of wanted) {
    const own = chosen === 'all' ? (byPage.get(file) ?? []) : chosen;
    const [fixture, library] = [await links.fixtureOf(file), await links.libraryOf(file)];
    const isBare = file.runbook.runbook?.fixture === undefined;
    const tests = isBare ? coverage.get(file.runbook.file) : undefined;
    if (tests) file.diagnostics.push(...checkLeaks(file.runbook, tests));
    const lacksTest =
      isBare && !tests && scenarios.known.length > 0 && !isCopy(read.site, file.absolute);
    pages.push({
      runbook: file.runbook,
      ...(fixture && { fixture }),
      ...(library && { library }),
      ...(own.length > 0 && { scenarios: own }),
      ...((chosen !== 'all' || tests) && { needsScenario: true }),
      ...(lacksTest && { lacksTest }),
    });
  }
  const orphans = (byPage.get(undefined) ?? []).filter(({ file }) => !wanted.has(file));
  // A scenario that cannot be read may belong to any page.
  const mistakes = orphans.filter(({ scenario }) => within.length > 0 || !scenario.scenario);
  pages.push(...mistakes.map(({ scenario }) => ({ runbook: scenario })));
  const needed = collectNeededFiles(pages);
  const shown = read.all.filter(({ runbook }) => needed.has(runbook.file));
  for (const file of shown) await translations.compare(file);
  return {
    pages,
    diagnostics: shown.flatMap(({ diagnostics }) => diagnostics.toSorted(byPlace)),
    sources: new Map(shown.map(({ runbook, source }) => [runbook.file, source])),
    orphans: orphans
      .filter((each) => !mistakes.includes(each))
      .map(({ scenario }) => scenario.file),
  };
}

/** The writer must add a missing check, but it is no reason to keep an operator from using the page. */
function relaxForLiveRun(options: LoadOptions): LoadOptions {
  const code = 'check/unverified-change';
  if (options.rules?.[code] === 'off') return options;
  return { ...options, rules: { ...options.rules, [code]: 'warning' } };
}

/** Before all others, so that they keep the paths by which the caller knows them. In a test, a translation stands for its original. */
async function openGiven(
  files: readonly PageFile[],
  read: PageFiles,
  translations: Translations,
  { isLive, keepsTranslations }: PagesOptions,
): Promise<readonly ReadFile[]> {
  const given: ReadFile[] = [];
  for (const each of keepsTranslations ? files : translations.dropRepeats(files)) {
    const file = await read.open(each);
    given.push(isLive || keepsTranslations ? file : ((await translations.compare(file)) ?? file));
  }
  return given;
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

/** `filesOf` for many pages, which may share a large library. */
export function collectNeededFiles(pages: readonly LoadedPage[]): ReadonlySet<string> {
  const files = new Set(pages.flatMap(({ library: _, ...page }) => filesOf(page)));
  for (const page of new Map(pages.map((each) => [each.library, each])).values())
    for (const file of filesOf(page)) files.add(file);
  return files;
}

/** One line each. */
export function describeOrphans({ orphans = [] }: LoadedPages): string {
  return orphans
    .map((file) => `note: a scenario has no page; \`runbook check ${file}\` says why\n`)
    .join('');
}

function byPlace(a: Diagnostic, b: Diagnostic): number {
  return a.span.line - b.span.line || a.span.column - b.span.column;
}
