// Where the pages and the alert rules are, from the runner's config and Astro's.

import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroConfig } from 'astro';
import {
  loadConfig,
  type RunbookConfig,
  readLayout,
  rulePatterns,
  type SiteLayout,
} from '../runner/index.ts';
import type { AddressStyle } from './address.ts';
import type { Locales } from './locales.ts';

/** Folders are absolute. */
export interface Project extends AddressStyle {
  readonly root: string;
  /** Astro's `srcDir`. */
  readonly srcFolder: string;
  /** Of the pages. */
  readonly folder: string;
  /** Patterns of rule files, from `configFolder`. */
  readonly alerts: readonly string[];
  readonly configFolder: string;
  readonly rules: NonNullable<RunbookConfig['rules']>;
  readonly clients: RunbookConfig['clients'];
  /** Whether the config asks to publish what the steps print. */
  readonly hasExamples: boolean;
  /** After how many days a runbook is due for a review. Undefined: never. */
  readonly reviewIntervalDays: number | undefined;
  /** The address at which readers report a problem with a step. */
  readonly reportProblem: string | undefined;
  readonly locales: Locales;
  /** With the base and the locales that the site really has. */
  readonly layout: SiteLayout;
  /** As `runbook check` sees it. Undefined if the config has no `site`. */
  readonly configured: SiteLayout | undefined;
}

export async function readProject(
  astro: Pick<AstroConfig, 'root' | 'srcDir' | 'base' | 'build' | 'trailingSlash'>,
  locales: Locales,
): Promise<Project> {
  const root = resolve(fileURLToPath(astro.root));
  // The dev server restarts in the same process, which would otherwise keep the config that it has loaded first.
  const { config, folder: configFolder } = await loadConfig(
    undefined,
    root,
    `${performance.now()}`,
  );
  const srcFolder = fileURLToPath(astro.srcDir);
  const folder = config.site
    ? resolve(configFolder, config.site.folder)
    : join(srcFolder, 'content/docs');
  const base = astro.base.replace(/\/$/, '');
  const configured = readLayout(config, configFolder);
  const isFileFormat = astro.build.format === 'file';
  return {
    configured,
    layout: {
      linksHaveBase: false,
      routes: [],
      move: {},
      ...configured,
      root,
      folder,
      base,
      isFileFormat,
      locales: locales.map((locale) => locale.folder),
    },
    root,
    srcFolder,
    folder,
    locales,
    alerts: rulePatterns(config.alerts),
    configFolder,
    rules: config.rules ?? {},
    clients: config.clients,
    hasExamples: config.site?.examples === true,
    reviewIntervalDays: config.reviewIntervalDays,
    reportProblem: config.reportProblem,
    base,
    isFileFormat,
    trailingSlash: astro.trailingSlash,
  };
}
