// Loads what a page refers to: its fixture, and the pages that its decisions link to.
import type { Runbook } from '../../model/runbook.ts';
import { checkFixture, fixtureNotFound, notAFixture } from '../../plan/check-plan.ts';
import { checkRoute } from '../../plan/check-route.ts';
import { type Library, linkKey, outgoingLinks, rowsOf } from '../../plan/library.ts';
import { resolveFixture } from '../../plan/resolve-fixture.ts';
import { listSiteCandidates } from '../../plan/resolve-link.ts';
import { withSharedRows } from '../../plan/shared-rows.ts';
import { locator, type PageFiles, type ReadFile, readPage } from './page-files.ts';

export class Links {
  readonly #files: PageFiles;
  readonly #fixtures = new Map<ReadFile, Runbook | undefined>();
  /** By page, the files that its links mean. */
  readonly #targets = new Map<ReadFile, ReadonlyMap<string, ReadFile>>();
  readonly #checked = new Set<ReadFile>();
  readonly #libraries = new Map<ReadFile, Library>();
  /** Of all libraries. */
  readonly #links = new Map<string, string>();

  constructor(files: PageFiles) {
    this.#files = files;
  }

  /** Of a runbook or a scenario. Undefined if it names none, or the file is missing. */
  async fixtureOf(file: ReadFile): Promise<Runbook | undefined> {
    if (!this.#fixtures.has(file)) this.#fixtures.set(file, await this.#findFixture(file));
    return this.#fixtures.get(file);
  }

  /** Undefined for a page without a decision. Adds the mistakes in rows to the pages that have them. */
  async libraryOf(page: ReadFile): Promise<Library | undefined> {
    if (rowsOf(page.runbook).length === 0) return undefined;
    const library = await this.#collectLibrary(page);
    this.#libraries.set(page, library);
    return library;
  }

  async #collectLibrary(page: ReadFile): Promise<Library> {
    const reached = new Set([page]);
    const links = this.#links;
    for (const from of reached) {
      // Pages that lead to each other share one.
      const known = this.#libraries.get(from);
      if (known?.pages.has(page.runbook.file)) return known;
      const targets = this.#targets.get(from) ?? (await this.#targetsOf(from));
      for (const to of targets.values()) reached.add(to);
    }
    const pages = new Map([...reached].map(({ runbook }) => [runbook.file, runbook]));
    for (const file of reached) {
      if (!this.#checked.has(file))
        file.diagnostics.push(...checkRoute(file.runbook, { pages, links }));
      this.#checked.add(file);
    }
    for (const file of reached) {
      file.runbook = withSharedRows(file.runbook, { pages, links });
      pages.set(file.runbook.file, file.runbook);
    }
    return { pages, links };
  }

  async #targetsOf(from: ReadFile): Promise<ReadonlyMap<string, ReadFile>> {
    const targets = new Map<string, ReadFile>();
    for (const link of outgoingLinks(from.runbook)) {
      for (const path of listSiteCandidates(this.#files.site, from.absolute, link)) {
        const found = targets.get(link) ?? (await this.#files.find(path));
        if (found !== undefined) targets.set(link, found);
      }
    }
    for (const [link, to] of targets)
      this.#links.set(linkKey(from.runbook.file, link), to.runbook.file);
    this.#targets.set(from, targets);
    return targets;
  }

  async #findFixture(file: ReadFile): Promise<Runbook | undefined> {
    const { runbook: page, diagnostics } = file;
    const name = (page.runbook ?? page.scenario)?.fixture;
    if (name === undefined) return undefined;
    const place = async () =>
      (await locator(file))(page.runbook ? 'runbook' : 'scenario', 'fixture');
    const resolved = await resolveFixture(file.absolute, name, async (path) => readPage(path));
    if (!('path' in resolved)) {
      const tried = resolved.tried.map((path) => this.#files.display(path));
      diagnostics.push(fixtureNotFound(page, { tried }, await place()));
      return undefined;
    }
    const path = this.#files.display(resolved.path);
    const { runbook: fixture } = await this.#files.open({ path, absolute: resolved.path });
    if (fixture.fixture === undefined) diagnostics.push(notAFixture(page, fixture, await place()));
    else diagnostics.push(...checkFixture(page, fixture));
    return fixture;
  }
}
