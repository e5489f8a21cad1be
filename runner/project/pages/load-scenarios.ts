// Finds the scenarios in the `_scenarios` folders beside and above a page, and the page of each.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { planDiagnostic } from '../../plan/check-plan.ts';
import { checkAnswerNames, checkHandOver, type ScenarioFiles } from '../../plan/check-scenario.ts';
import { foldersUpwards } from '../../plan/resolve-link.ts';
import { isCopy } from '../site/layout.ts';
import { collectFiles } from './collect-files.ts';
import type { Links } from './load-links.ts';
import { locator, type PageFiles, type ReadFile, readPage } from './page-files.ts';

export const scenarioFolder = '_scenarios';

export interface FoundScenario extends ScenarioFiles {
  readonly file: ReadFile;
  /** Absent if the scenario has a mistake that says why. */
  readonly page?: ReadFile;
}

export class Scenarios {
  readonly #files: PageFiles;
  readonly #links: Links;
  readonly #searched = new Set<string>();
  readonly #found = new Map<ReadFile, FoundScenario>();
  /** By folder, the pages below it that have each word. */
  readonly #words = new Map<string, ReadonlyMap<string, readonly string[]>>();

  constructor(files: PageFiles, links: Links) {
    this.#files = files;
    this.#links = links;
  }

  /** All that have been asked for so far. */
  get known(): readonly FoundScenario[] {
    return [...this.#found.values()];
  }

  /** Adds those in and above the folder to `known`. */
  async search(start: string): Promise<void> {
    for (const folder of foldersUpwards(start))
      for (const file of await this.#in(join(folder, scenarioFolder))) await this.of(file);
  }

  async of(file: ReadFile): Promise<FoundScenario> {
    const known = this.#found.get(file);
    if (known !== undefined) return known;
    const fixture = await this.#links.fixtureOf(file);
    const page = await this.#pageOf(file);
    const found = {
      file,
      scenario: file.runbook,
      ...(fixture && { fixture }),
      ...(page && { page }),
    };
    this.#found.set(file, found);
    const mistakes = page === undefined ? [] : await this.#listMistakes(page, found);
    const at = mistakes.length === 0 ? undefined : await locator(file);
    for (const { key, message } of mistakes)
      if (at)
        file.diagnostics.push(
          planDiagnostic('plan/scenario-values', file.runbook, at('scenario', key), { message }),
        );
    return found;
  }

  async #listMistakes(page: ReadFile, found: ScenarioFiles) {
    const mistakes = checkHandOver(page.runbook, found);
    if (found.scenario.scenario?.answers === undefined) return mistakes;
    const linked = (await this.#links.libraryOf(page))?.pages.values() ?? [];
    const unknown = checkAnswerNames(found.scenario, [page.runbook, ...linked]);
    return [...mistakes, ...unknown.map((message) => ({ key: 'answers', message }))];
  }

  async #in(folder: string): Promise<readonly ReadFile[]> {
    if (this.#searched.has(folder)) return [];
    this.#searched.add(folder);
    const files: ReadFile[] = [];
    for (const { absolute } of existsSync(folder) ? collectFiles([folder], folder) : [])
      files.push(await this.#files.open({ absolute, path: this.#files.display(absolute) }));
    return files.filter(isMeantAsScenario);
  }

  async #pageOf(file: ReadFile): Promise<ReadFile | undefined> {
    const facts = file.runbook.scenario;
    const refuse = async (key: string, message: string): Promise<undefined> => {
      const at = (await locator(file))('scenario', key);
      file.diagnostics.push(planDiagnostic('plan/scenario-page', file.runbook, at, { message }));
      return undefined;
    };
    if (facts === undefined)
      return refuse(
        '',
        'Unexpected scenario without the key `scenario:`, expected it with `alert` or `page`',
      );
    if (facts.page !== undefined) {
      const page = await this.#files.find(resolve(dirname(file.absolute), facts.page));
      if (page?.runbook.runbook !== undefined) return page;
      return refuse(
        'page',
        `Unexpected page \`${facts.page}\`, expected the path of a runbook from this folder`,
      );
    }
    if (facts.alert === undefined) return undefined;
    const pages = await this.#listing(facts.alert, rootOf(file.absolute));
    if (pages.length === 1) return pages[0];
    const names = pages.map(({ runbook }) => `\`${runbook.file}\``).join(' and ') || 'none';
    return refuse(
      'alert',
      `Unexpected alert \`${facts.alert}\`, expected one that exactly one page lists: ${names} ${pages.length === 0 ? 'does' : 'do'}`,
    );
  }

  async #listing(alert: string, root: string): Promise<readonly ReadFile[]> {
    const words = this.#words.get(root) ?? indexWords(root);
    this.#words.set(root, words);
    const pages: ReadFile[] = [];
    for (const absolute of words.get(alert) ?? []) {
      if (isCopy(this.#files.site, absolute)) continue;
      const page = await this.#files.find(absolute);
      if (page?.runbook.runbook?.alerts.includes(alert)) pages.push(page);
    }
    return pages;
  }
}

/** A folder of scenarios may also have notes, but a file that is damaged or only lacks the key must not be passed over. */
function isMeantAsScenario({ runbook, source, diagnostics }: ReadFile): boolean {
  if (runbook.scenario !== undefined) return true;
  if (runbook.runbook !== undefined || runbook.fixture !== undefined) return false;
  const hasSteps = /^(?:```|~~~)(?:ba)?sh/m.test(source) && source.startsWith('---');
  return (
    diagnostics.some(({ severity }) => severity === 'error') ||
    runbook.sections.some(
      ({ title }) =>
        title === 'Cause' || title === 'Bystanders' || (title === 'Outcome' && hasSteps),
    )
  );
}

function indexWords(root: string): ReadonlyMap<string, readonly string[]> {
  const index = new Map<string, string[]>();
  for (const { absolute } of collectFiles([root], root))
    for (const word of new Set(new TextDecoder().decode(readPage(absolute)).match(/\w+/g))) {
      if (!index.has(word)) index.set(word, []);
      index.get(word)?.push(absolute);
    }
  return index;
}

/** The folder that has the `_scenarios` with this file; for a scenario elsewhere, its own. */
function rootOf(scenario: string): string {
  const folders = [...foldersUpwards(dirname(scenario))];
  return dirname(folders.find((folder) => basename(folder) === scenarioFolder) ?? scenario);
}
