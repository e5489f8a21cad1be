// Data that all pages share: alert rules, test results and history. A build reads it once, the dev server after each change.

import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { checks, results } from 'virtual:runbooks/record';
import { settings } from 'virtual:runbooks/settings';
import {
  allSteps,
  compareTranslation,
  digestSteps,
  findOriginal,
  isOnlyToRead,
  parseRunbook,
  type Runbook,
  readAlertRules,
  withClients,
} from '../../runner/index.ts';
import { readLastDrills } from './drills.ts';
import { readGitHistory } from './git-history.ts';
import { type PageSummary, summarizePage } from './page-summary.ts';
import { publishDrills } from './published-output.ts';

const { root, configFolder, hasExamples } = settings;

export const siteData = {
  rules: readAlertRules(settings.alerts, configFolder),
  drills: publishDrills(readLastDrills(root, settings.shippedDrills), hasExamples),
  git: readGitHistory(root, settings.folder),
};

const pages = new Map<string, { absolute: string; text: string; runbook: Runbook }>();
const summaries = new Map<string, PageSummary>();

/** Each file is read once, so that all parts of a page describe the same text. `file` is relative to the project. */
export function readPage(file: string) {
  const known = pages.get(file);
  if (known) return known;
  const absolute = join(root, file);
  const bytes = readFileSync(absolute);
  const { runbook } = parseRunbook({ path: file, text: bytes });
  const page = {
    absolute,
    text: bytes.toString(),
    runbook: withClients(runbook, settings.clients),
  };
  pages.set(file, page);
  return page;
}

/** Whether the page has no commands on purpose, and therefore no tests. `file` is relative to the project. */
export function lacksSteps(file: string): boolean {
  return isOnlyToRead(readPage(file).runbook);
}

/** A translation has the tests of its original, unless its steps differ. `tested` is the file that was tested. */
export function findTests(file: string) {
  const found = findOriginal(settings.layout, join(root, file));
  const original = found && relative(root, found);
  const differs =
    original !== undefined &&
    compareTranslation(settings.layout, readPage(file), readPage(original)) !== undefined;
  const tested = differs ? file : (original ?? file);
  const { absolute, runbook } = readPage(tested);
  const summary =
    summaries.get(tested) ??
    summarizePage(results, { ...runbook, file: relative(configFolder, absolute) });
  summaries.set(tested, summary);
  return { tested, original, differs, summary };
}

/** Returns the last read-only check of a page on each target. `file` is relative to the project. */
export function findChecks(file: string) {
  const { absolute, runbook } = readPage(findTests(file).tested);
  return checks
    .filter(({ checked }) => checked === relative(configFolder, absolute))
    .map((check) => ({ ...check, isEdited: check.digest !== digestSteps(runbook) }));
}

/** A runbook as the runner reads it; another YAML parser would turn `007` into 7. `file` is relative to the project. */
export function publishedPage(file: string) {
  const { runbook } = readPage(file);
  const parameters = runbook.runbook?.parameters ?? [];
  return { file, sha256: runbook.sha256, steps: allSteps(runbook), parameters };
}
