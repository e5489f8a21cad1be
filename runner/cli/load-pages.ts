// Reads, parses and checks all pages and their fixtures before anything runs.
import { readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { CheckOptions } from '../check/check-runbook.ts';
import type { Template } from '../check/template.ts';
import { UserError } from '../errors.ts';
import { jqProblem } from '../judge/jq/jq.ts';
import type { Diagnostic } from '../model/diagnostic.ts';
import type { Runbook } from '../model/runbook.ts';
import type { SourceSpan } from '../model/source.ts';
import { checkFixture, fixtureNotFound, notAFixture } from '../plan/check-plan.ts';
import { resolveFixture } from '../plan/resolve-fixture.ts';
import { buildId } from './build-id.ts';
import type { PageFile } from './collect-files.ts';
import { type CheckedPage, openPageCache, type PageCache } from './page-cache.ts';

export interface LoadedPage {
  readonly runbook: Runbook;
  /** Present if the page names a fixture and the file was found. */
  readonly fixture?: Runbook;
}

export interface LoadedPages {
  readonly pages: readonly LoadedPage[];
  /** Of all pages and fixtures, grouped by file. */
  readonly diagnostics: readonly Diagnostic[];
  /** Content of every file that was read, by the path used in diagnostics. */
  readonly sources: ReadonlyMap<string, string>;
}

export interface LoadOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Default: the runner's own template. */
  readonly template?: Template;
  /** Valid alert names. Default: any. */
  readonly alerts?: ReadonlySet<string>;
  /** Severity of single checks. Default: their own. */
  readonly rules?: NonNullable<CheckOptions['rules']>;
}

export async function loadPages(
  files: readonly PageFile[],
  options: LoadOptions,
): Promise<LoadedPages> {
  const loader = new PageLoader(options);
  const pages: LoadedPage[] = [];
  for (const file of files) pages.push(await loader.load(file));
  return { pages, diagnostics: loader.diagnostics, sources: loader.sources };
}

class PageLoader {
  readonly sources = new Map<string, string>();
  readonly #options: LoadOptions;
  /** Cached by absolute path, since several runbooks may use the same fixture. */
  readonly #read = new Map<
    string,
    { readonly runbook: Runbook; readonly diagnostics: Diagnostic[] }
  >();

  readonly #cache: PageCache | undefined;

  constructor(options: LoadOptions) {
    this.#options = options;
    this.#cache = openPageCache({ env: options.env, buildId });
  }

  get diagnostics(): readonly Diagnostic[] {
    return [...this.#read.values()].flatMap(({ diagnostics }) => diagnostics);
  }

  async load(file: PageFile): Promise<LoadedPage> {
    const bytes = readPage(file.absolute);
    if (bytes === undefined)
      throw new UserError(`\`${file.path}\` was deleted while it was being read`);
    const page = await this.#parse(file, bytes);
    const fixture = await this.#loadFixture(file, bytes, page);
    return { runbook: page.runbook, ...(fixture && { fixture }) };
  }

  async #parse(file: PageFile, bytes: Uint8Array) {
    const known = this.#read.get(file.absolute);
    if (known !== undefined) return known;
    const source = new TextDecoder().decode(bytes);
    this.sources.set(file.path, source);
    const { template, alerts, rules: severities } = this.#options;
    const rules = {
      ...(template && { template }),
      ...(alerts && { alerts }),
      ...(severities && { rules: severities }),
    };
    const settings = { template, alerts: alerts && [...alerts].toSorted(), severities };
    const key = { ...file, options: settings };
    // Every byte matters for the comparison, including byte order marks and invalid UTF-8.
    const text = Buffer.from(bytes).toString('latin1');
    const cached = this.#cache?.find(key, text);
    const checked = cached ?? (await readAndCheck(file.path, bytes, source, rules));
    if (cached === undefined) this.#cache?.keep(key, text, checked);
    const page = { runbook: checked.runbook, diagnostics: [...checked.diagnostics] };
    this.#read.set(file.absolute, page);
    return page;
  }

  async #loadFixture(
    file: PageFile,
    bytes: Uint8Array,
    page: { readonly runbook: Runbook; readonly diagnostics: Diagnostic[] },
  ): Promise<Runbook | undefined> {
    const name = page.runbook.runbook?.fixture;
    if (name === undefined) return undefined;
    const resolved = await resolveFixture(file.absolute, name, async (path) => readPage(path));
    if (!('path' in resolved)) {
      const tried = resolved.tried.map((path) => this.#display(path));
      const at = await locateFixture(bytes);
      page.diagnostics.push(fixtureNotFound(page.runbook, { tried }, at));
      page.diagnostics.sort(byPlace);
      return undefined;
    }
    const path = this.#display(resolved.path);
    const fixture = await this.#parse({ path, absolute: resolved.path }, resolved.text);
    if (fixture.runbook.fixture === undefined) {
      const at = await locateFixture(bytes);
      page.diagnostics.push(notAFixture(page.runbook, fixture.runbook, at));
    } else page.diagnostics.push(...checkFixture(page.runbook, fixture.runbook));
    page.diagnostics.sort(byPlace);
    return fixture.runbook;
  }

  #display(absolute: string): string {
    const path = relative(this.#options.cwd, absolute);
    return path.startsWith('../../..') ? resolve(absolute) : path;
  }
}

/** Only called for errors, because locating the key requires the parser. */
async function locateFixture(bytes: Uint8Array): Promise<SourceSpan> {
  const { locateFrontMatter } = await import('../parse/parse-runbook.ts');
  return locateFrontMatter(bytes, ['runbook', 'fixture']);
}

/** Loads the Markdown parser on first use. */
async function readAndCheck(
  path: string,
  bytes: Uint8Array,
  source: string,
  rules: CheckOptions,
): Promise<CheckedPage> {
  const [{ parseRunbook }, { checkRunbook }, { withRecognisedChanges }] = await Promise.all([
    import('../parse/parse-runbook.ts'),
    import('../check/check-runbook.ts'),
    import('../check/changes/recognise.ts'),
  ]);
  const { runbook, diagnostics } = parseRunbook({ path, text: bytes, jqProblem });
  const found = checkRunbook(runbook, source, rules);
  return {
    runbook: withRecognisedChanges(runbook),
    diagnostics: [...diagnostics, ...found].toSorted(byPlace),
  };
}

function byPlace(a: Diagnostic, b: Diagnostic): number {
  return a.span.line - b.span.line || a.span.column - b.span.column;
}

function readPage(path: string): Uint8Array | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new UserError(`\`${path}\` could not be read (${code})`, undefined, {
      cause: error,
    });
  }
}
