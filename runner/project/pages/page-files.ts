// Reads, parses and checks single files, each once.

import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import { jqProblem } from '../../judge/jq/jq.ts';
import type { Clients } from '../../model/clients.ts';
import type { Diagnostic } from '../../model/diagnostic.ts';
import { allSteps, includeUndos } from '../../model/outline.ts';
import type { WorkingFolder } from '../../model/plan.ts';
import type { Runbook } from '../../model/runbook.ts';
import type { SiteLayout } from '../../model/site.ts';
import type { SourceSpan } from '../../model/source.ts';
import { withClients } from '../../page/bash/with-clients.ts';
import type { CheckOptions } from '../../page/check/check-runbook.ts';
import type { Template } from '../../page/check/template.ts';
import { readPageBytes } from '../../page/page-bytes.ts';
import type { ParsedRunbook } from '../../page/parse/parse-runbook.ts';
import type { FileReader } from '../../page/sql/included-files.ts';
import { buildId } from '../../system/build-id.ts';
import { findOriginal } from '../site/layout.ts';
import type { PageFile } from './collect-files.ts';
import { fnv1a, openPageCache, type PageCache } from './page-cache.ts';
import { openSqlFiles } from './sql-files.ts';

export interface LoadOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Default: no section is required. */
  readonly template?: Template;
  /** Valid alert names. Default: any. */
  readonly alerts?: ReadonlySet<string>;
  /** By absolute path, text that an editor has not saved yet. Default: none. */
  readonly unsaved?: ReadonlyMap<string, string>;
  readonly site?: SiteLayout | undefined;
  readonly clients?: Clients | undefined;
  /** Where the shells begin, and so where SQL steps look for their files. Default: `caller`. */
  readonly workingFolder?: WorkingFolder | undefined;
  /** Severity of single checks. Default: their own. */
  readonly rules?: NonNullable<CheckOptions['rules']>;
}

export interface ReadFile {
  readonly absolute: string;
  /** It gains the rows of a shared table when its links are loaded. */
  runbook: Runbook;
  readonly source: string;
  /** Checks that need other files add to them. */
  readonly diagnostics: Diagnostic[];
}

export class PageFiles {
  readonly #options: LoadOptions;
  readonly #cache: PageCache<ParsedRunbook> | undefined;
  readonly #alertsHash: string | undefined;
  /** By absolute path, in the order of reading. */
  readonly #read = new Map<string, ReadFile>();

  constructor(options: LoadOptions) {
    this.#options = options;
    this.#alertsHash = options.alerts && fnv1a(JSON.stringify([...options.alerts].toSorted()));
    this.#cache = openPageCache({ env: options.env, buildId });
  }

  get site(): SiteLayout | undefined {
    return this.#options.site;
  }

  get all(): readonly ReadFile[] {
    return [...this.#read.values()];
  }

  /** For a file that the caller has named. */
  async open(file: PageFile): Promise<ReadFile> {
    const found = await this.find(file.absolute, file.path);
    if (found !== undefined) return found;
    throw new UserError(`\`${file.path}\` was deleted while it was being read`);
  }

  /** Undefined if there is no such file. */
  async find(absolute: string, path = this.display(absolute)): Promise<ReadFile | undefined> {
    const known = this.#read.get(absolute);
    if (known !== undefined) return known;
    const unsaved = this.#options.unsaved?.get(absolute);
    const bytes = unsaved === undefined ? readPage(absolute) : Buffer.from(unsaved);
    if (bytes === undefined) return undefined;
    const source = new TextDecoder().decode(bytes);
    const { alerts, clients, rules: severities } = this.#options;
    // The template's headings are in the language of the originals.
    const template = findOriginal(this.site, absolute) ? [] : this.#options.template;
    const rules = {
      clients,
      ...(template && { template }),
      ...(alerts && { alerts }),
      ...(severities && { rules: severities }),
    };
    const settings = { template, alerts: this.#alertsHash, severities, clients };
    const key = { path, absolute, options: settings };
    // Every byte matters for the comparison, including byte order marks and invalid UTF-8.
    const text = Buffer.from(bytes).toString('latin1');
    const cached = this.#cache?.find(key, text);
    const readSql = openSqlFiles(absolute, this.#options.cwd, this.#options.workingFolder);
    const checked = cached ?? (await readAndCheck(path, bytes, source, rules, readSql));
    if (cached === undefined && !includesFiles(checked.runbook))
      this.#cache?.keep(key, text, checked);
    const file = {
      absolute,
      source,
      runbook: checked.runbook,
      diagnostics: [...checked.diagnostics],
    };
    this.#read.set(absolute, file);
    return file;
  }

  display(absolute: string): string {
    const path = relative(this.#options.cwd, absolute);
    return path.startsWith('../../..') ? resolve(absolute) : path;
  }
}

/** Where keys of a file's front matter are. Only called for errors, because it needs the parser. */
export async function locator({ source }: ReadFile): Promise<(...path: string[]) => SourceSpan> {
  const { locateFrontMatter } = await import('../../page/parse/parse-runbook.ts');
  return (...path) => locateFrontMatter(source, path);
}

/** The cache knows only the text of a page. */
function includesFiles(runbook: Runbook): boolean {
  return includeUndos(allSteps(runbook)).some(({ sql }) => sql?.included !== undefined);
}

/** Loads the Markdown parser on first use. */
async function readAndCheck(
  path: string,
  bytes: Uint8Array,
  source: string,
  rules: CheckOptions,
  readSql: FileReader,
): Promise<ParsedRunbook> {
  const [
    { parseRunbook },
    { checkRunbook },
    { withRecognisedChanges },
    { digestSteps },
    { withIncludedFiles },
  ] = await Promise.all([
    import('../../page/parse/parse-runbook.ts'),
    import('../../page/check/check-runbook.ts'),
    import('../../page/check/changes/recognise.ts'),
    import('../../page/digests.ts'),
    import('../../page/parse/sql-facts.ts'),
  ]);
  const { runbook: parsed, diagnostics } = parseRunbook({ path, text: bytes, jqProblem });
  const runbook = withIncludedFiles(parsed, readSql);
  const found = checkRunbook(runbook, source, rules);
  return {
    runbook: {
      ...withRecognisedChanges(withClients(runbook, rules.clients)),
      ...(runbook.runbook && { digest: digestSteps(runbook) }),
    },
    diagnostics: [...diagnostics, ...found],
  };
}

export function readPage(path: string): Uint8Array | undefined {
  try {
    return readPageBytes(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new UserError(`\`${path}\` could not be read (${code})`, undefined, {
      cause: error,
    });
  }
}
