// Data that all pages share: alert rules, reports and history. A build reads it once, the dev server after each change.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { settings } from 'virtual:runbooks/settings';
import { parseRunbook, readAlertRules } from '../../runner/index.ts';
import { readLastDrills } from './drills.ts';
import { readGitHistory } from './git-history.ts';
import { readLastReport } from './last-report.ts';
import { publishedSteps } from './published-steps.ts';
import { readHistory } from './run-history.ts';

const { root } = settings;
const report = readLastReport(root, process.env['RUNBOOK_REPORT']);

export const siteData = {
  rules: readAlertRules(settings.alerts, settings.configFolder),
  report,
  /** This report and those before it, oldest first. */
  runs: readHistory(root, report, process.env['RUNBOOK_RUNS']),
  drills: readLastDrills(root, settings.shippedDrills),
  git: readGitHistory(root, settings.folder),
};

/** A runbook as the runner reads it; another YAML parser would turn `007` into 7. `file` is relative to the project. */
export function publishedPage(file: string) {
  const { runbook } = parseRunbook({ path: file, text: readFileSync(join(root, file)) });
  const steps = publishedSteps(runbook);
  const parameters = runbook.runbook?.parameters ?? [];
  return {
    file,
    sha256: runbook.sha256,
    steps,
    stepIds: new Set(steps.map(({ id }) => id)),
    parameters,
  };
}
