// The pages that an assistant may read: always as they are on the disk now.

import { UserError } from '../../errors.ts';
import type { Runbook, RunbookFacts } from '../../model/runbook.ts';
import { filesOf, type LoadedPage } from '../../project/pages/load-pages.ts';
import { type OpenedPages, openPages, type PageOptions } from '../../project/pages/open-pages.ts';
import type { Io } from '../../system/io.ts';

export interface FoundPage {
  readonly page: string;
  readonly title: string;
  readonly risk: string | undefined;
  readonly duration: string | undefined;
  readonly alerts: readonly string[];
  readonly parameters: readonly {
    readonly name: string;
    readonly description: string;
    readonly example: string;
    /** Label of the alert that has the value. */
    readonly label?: string;
  }[];
}

export interface OpenedPage {
  readonly opened: OpenedPages;
  readonly page: LoadedPage;
  readonly facts: RunbookFacts;
  readonly text: string;
}

/** Most pages of an answer. */
const foundMax = 10;

export class Catalog {
  readonly #paths: readonly string[];
  readonly #options: PageOptions;
  readonly #io: Io;

  constructor(paths: readonly string[], options: PageOptions, io: Io) {
    this.#paths = paths;
    this.#options = options;
    this.#io = io;
  }

  /** By the name of an alert, else by words, the best first. Without either: all. */
  async find({ alert, words = '' }: { readonly alert?: string; readonly words?: string }) {
    const opened = await openPages(this.#paths, this.#options, this.#io);
    const runbooks = opened.pages.flatMap(({ runbook }) =>
      runbook.runbook === undefined ? [] : [{ runbook, facts: runbook.runbook }],
    );
    const named = runbooks.filter(
      ({ facts }) => alert !== undefined && facts.alerts.includes(alert),
    );
    const wanted = `${words} ${named.length === 0 ? (alert ?? '') : ''}`
      .toLowerCase()
      .split(/[^\p{L}\p{N}]+/u)
      .filter((word) => word.length > 2);
    const score = (runbook: Runbook): number => {
      const text = textOf(opened, runbook).toLowerCase();
      const title = runbook.title.toLowerCase();
      return wanted.reduce(
        (sum, word) => sum + (title.includes(word) ? 5 : 0) + (text.includes(word) ? 1 : 0),
        0,
      );
    };
    const chosen =
      named.length > 0 || wanted.length === 0
        ? named.length > 0
          ? named
          : runbooks
        : runbooks
            .map((each) => ({ ...each, points: score(each.runbook) }))
            .filter(({ points }) => points > 0)
            .toSorted((one, other) => other.points - one.points);
    return chosen.slice(0, foundMax).map(({ runbook, facts }) => describe(runbook, facts));
  }

  /** Throws for a path that is none of the pages: the assistant chooses among them, and nothing else. */
  async open(path: string): Promise<OpenedPage> {
    const opened = await openPages(this.#paths, this.#options, this.#io);
    const page = opened.pages.find(({ runbook }) => runbook.file === path);
    const facts = page?.runbook.runbook;
    if (page === undefined || facts === undefined)
      throw new UserError(
        `Unexpected page \`${path}\`, expected a page that \`find_runbooks\` returned`,
      );
    const files = new Set(filesOf(page));
    const wrong = opened.diagnostics.find(
      ({ file, severity, code }) =>
        files.has(file) &&
        severity === 'error' &&
        (code === 'check/shared-section' || !code.startsWith('check/')),
    );
    if (wrong !== undefined)
      throw new UserError(
        `\`${path}\` cannot run: line ${wrong.span.line}${wrong.file === path ? '' : ` of \`${wrong.file}\``}: ${wrong.message}`,
      );
    return { opened, page, facts, text: textOf(opened, page.runbook) };
  }
}

function textOf({ sources }: OpenedPages, { file }: Runbook): string {
  return sources.get(file) ?? '';
}

function describe({ file, title }: Runbook, facts: RunbookFacts): FoundPage {
  return {
    page: file,
    title,
    risk: facts.risk,
    duration: facts.duration,
    alerts: facts.alerts,
    parameters: facts.parameters
      .filter(({ type }) => type !== 'secret')
      .map(({ name, description, example, label }) => ({
        name,
        description,
        example,
        ...(label !== undefined && { label }),
      })),
  };
}
