// Data that all pages share: alert rules, reports and history. A build reads it once, the dev server after each change.

import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { record } from 'virtual:runbooks/record';
import { settings } from 'virtual:runbooks/settings';
import {
  allSteps,
  compareTranslation,
  digestSteps,
  findOriginal,
  parseRunbook,
  type Runbook,
  readAlertRules,
} from '../../runner/index.ts';
import { readLastDrills } from './drills.ts';
import { readGitHistory } from './git-history.ts';
import { readLastReport, readLocalRuns } from './last-report.ts';
import { combineTests } from './page-tests.ts';
import { publishDrills, publishRuns } from './published-output.ts';
import { readHistory } from './run-history.ts';

const { root, hasExamples } = settings;
const named = process.env['RUNBOOK_REPORT'];
const report = readLastReport(root, named);
const runs = named === undefined ? readLocalRuns(root) : report?.runbooks;
// The output of a real system is never published.
const showsOutput = hasExamples && report?.target === undefined;

export const siteData = {
  rules: readAlertRules(settings.alerts, settings.configFolder),
  /** What has run for this build. */
  report: runs && { ...report, runbooks: publishRuns(runs, showsOutput) },
  record: publishRuns(record, hasExamples),
  /** This report and those before it, oldest first. */
  runs: readHistory(root, report, process.env['RUNBOOK_RUNS']),
  drills: publishDrills(readLastDrills(root, settings.shippedDrills), hasExamples),
  git: readGitHistory(root, settings.folder),
};

const parsed = new Map<string, { readonly text: Buffer; readonly runbook: Runbook }>();

export function readPage(file: string) {
  const absolute = join(root, file);
  const [text, known] = [readFileSync(absolute), parsed.get(file)];
  const { runbook } = known?.text.equals(text) ? known : parseRunbook({ path: file, text });
  parsed.set(file, { text, runbook });
  return { absolute, runbook };
}

/** A translation has the tests of its original, unless its steps differ. `page` is the one that was tested. */
export function findTests(file: string) {
  const found = findOriginal(settings.layout, join(root, file));
  const original = found && relative(root, found);
  const differs =
    original !== undefined &&
    compareTranslation(settings.layout, readPage(file), readPage(original)) !== undefined;
  const page = publishedPage(differs ? file : (original ?? file));
  return {
    page,
    original,
    differs,
    ...combineTests(siteData.report, siteData.record, page),
  };
}

/** A runbook as the runner reads it; another YAML parser would turn `007` into 7. `file` is relative to the project. */
export function publishedPage(file: string) {
  const { runbook } = readPage(file);
  const steps = allSteps(runbook);
  const parameters = runbook.runbook?.parameters ?? [];
  return {
    file,
    sha256: runbook.sha256,
    digest: digestSteps(runbook),
    steps,
    stepIds: new Set(steps.map(({ id }) => id)),
    parameters,
  };
}
