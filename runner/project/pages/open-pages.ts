// Loads config, files and pages; the first step of most commands.

import { UserError } from '../../errors.ts';
import type { Io } from '../../system/io.ts';
import { type LoadedConfig, loadConfig } from '../config/config.ts';
import { resolveTarget } from '../config/targets.ts';
import { readLayout } from '../site/layout.ts';
import { collectFiles, collectFolders, listCollections } from './collect-files.ts';
import { collectNeededFiles, type LoadedPage, type LoadedPages, loadPages } from './load-pages.ts';
import { select, tagFilter } from './select.ts';

export interface PageOptions {
  /** From `--config`. */
  readonly config?: string;
  /** A new value reloads the config in the same process. */
  readonly configVersion?: string;
  /** From `--tag`, for commands that support it. */
  readonly tag?: readonly string[];
  /** From `--target`. On a target, the scenarios of the pages do not matter. */
  readonly target?: string;
  /** Whether the same holds, whatever the target is. Default: only on a target, also the default one. */
  readonly isLive?: boolean;
  /** For `check`. Default: a procedure is opened in one language only. */
  readonly keepsTranslations?: boolean;
  /** The caller's arguments, if the paths are the files that were found for them. */
  readonly searched?: readonly string[];
}

export interface OpenedPages extends LoadedPages {
  readonly settings: LoadedConfig;
}

export async function openPages(
  paths: readonly string[],
  options: PageOptions,
  io: Pick<Io, 'cwd' | 'env'>,
): Promise<OpenedPages> {
  const settings = await loadConfig(options.config, io.cwd, options.configVersion);
  const files = collectFiles(paths, io.cwd);
  const template = settings.config.template?.map((section) =>
    typeof section === 'string' ? { title: section } : section,
  );
  const alerts = await knownAlerts(settings);
  const collections = listCollections(options.searched ?? paths, io.cwd);
  const pages = await loadPages(files, {
    cwd: io.cwd,
    env: io.env,
    isLive: options.isLive ?? resolveTarget(options.target, settings.config) !== undefined,
    site: readLayout(settings.config, settings.folder),
    keepsTranslations: options.keepsTranslations === true,
    within: collectFolders(collections, io.cwd),
    ...(template && { template }),
    ...(alerts && { alerts }),
    clients: settings.config.clients,
    workingFolder: settings.config.folder,
    ...(settings.config.rules && { rules: settings.config.rules }),
  });
  // Comparing copies needs the Markdown parser, which a run of cached pages does not load otherwise.
  if (![...pages.sources.values()].some((text) => /<!--\s*shared:/i.test(text)))
    return { settings, ...pages };
  const { findStaleCopies } = await import('./shared-sections.ts');
  const stale = findStaleCopies(pages.sources, io.cwd, settings.config.rules);
  return { settings, ...pages, diagnostics: [...pages.diagnostics, ...stale] };
}

async function knownAlerts({
  config,
  folder,
}: LoadedConfig): Promise<ReadonlySet<string> | undefined> {
  if (config.alerts === undefined) return undefined;
  const { readAlertNames } = await import('../alerts/alert-rules.ts');
  return readAlertNames(config.alerts, folder);
}

/** Removes the pages that `--tag` excludes, with their fixtures. Fixtures and reference pages have no tags. */
export function onlyTagged(opened: OpenedPages, { tag }: PageOptions): OpenedPages {
  if (tag === undefined) return opened;
  const pages = select(opened.pages, [tagFilter(tag, opened.pages, tagsOf)], 'page');
  const files = collectNeededFiles(pages);
  return {
    ...opened,
    pages,
    diagnostics: opened.diagnostics.filter(({ file }) => files.has(file)),
    sources: new Map([...opened.sources].filter(([file]) => files.has(file))),
  };
}

/** With those of its scenarios. */
export function tagsOf({ runbook, scenarios = [] }: LoadedPage): readonly string[] {
  const others = scenarios.flatMap(({ scenario }) => scenario.scenario?.tags ?? []);
  return [...(runbook.runbook?.tags ?? []), ...others];
}

/** For commands that need exactly one page of a certain kind. */
export function onlyPage(opened: OpenedPages, path: string): OpenedPages['pages'][number] {
  const [page] = opened.pages;
  if (page !== undefined && opened.pages.length === 1) return page;
  throw new UserError(`Unexpected folder \`${path}\`, expected one Markdown file`);
}
