// Checks all rules against the whole site, whichever pages were named: a deleted page is nobody's argument.

import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { Diagnostic } from '../../model/diagnostic.ts';
import type { Violation } from '../../page/check/rule.ts';
import { toDiagnostics } from '../../page/check/to-diagnostics.ts';
import { spanInLine } from '../../page/parse/source-text.ts';
import { AlertLinks } from '../../project/alerts/alert-links.ts';
import { guessAlert, pageName } from '../../project/alerts/alert-name.ts';
import { isSilenced, listAlertNames, readRuleFiles } from '../../project/alerts/alert-rules.ts';
import { findDeadLinks } from '../../project/alerts/dead-links.ts';
import type { LoadedConfig } from '../../project/config/config.ts';
import { publishedPages } from '../../project/pages/published-pages.ts';
import { readLayout } from '../../project/site/layout.ts';

export function checkAlerts({ config, folder: root }: LoadedConfig, cwd: string) {
  const { alerts, rules: severities = {} } = config;
  const diagnostics: Diagnostic[] = [];
  const sources = new Map<string, string>();
  if (alerts === undefined || !('rules' in alerts))
    return checkSiteLinks({ config, folder: root }, cwd);
  const report = (path: string, text: string, findings: readonly Violation[]): void => {
    sources.set(relative(cwd, path), text);
    diagnostics.push(...toDiagnostics(findings, relative(cwd, path), severities));
  };
  const files = readRuleFiles(alerts, root);
  const names = files.flatMap(listAlertNames);
  const isComplete = files.every(({ problem }) => problem === undefined);
  if (isComplete && names.length === 0)
    throw new UserError('The files of `alerts.rules` in the config define no alert');
  const pages = publishedPages(alerts, root, readLayout(config, root));
  const links = new AlertLinks(alerts.url, pages, names, alerts);
  for (const { path, text, rules, grafanaRules, problem } of files) {
    const lines = text.split('\n');
    const linked = grafanaRules.filter(({ rule }) =>
      rule.runbookUrl?.startsWith(new URL(alerts.url).origin),
    );
    const wanted = [...rules, ...linked].filter(({ rule }) => !alerts.without?.includes(rule.name));
    report(
      path,
      text,
      problem === undefined
        ? wanted
            .flatMap((rule) => [...links.check(rule)])
            .filter((found) => !isSilenced(found, lines))
        : [
            {
              code: 'check/unreadable-rules',
              span: problem.span,
              message: `Cannot check the alerts of this file: ${problem.reason}`,
            },
          ],
    );
  }
  // The rule of a page may be in a file that could not be read.
  for (const { runbook, text } of pages.filter((page) => isComplete && !links.reached.has(page))) {
    const name = runbook.runbook?.alerts.length
      ? undefined
      : guessAlert(pageName(runbook.file), text);
    if (name === undefined || names.includes(name)) continue;
    const message = `This page is named like an alert, but no rule defines \`${name}\` or links here`;
    report(resolve(root, alerts.folder, runbook.file), text, [
      { code: 'check/page-without-alert', span: spanInLine(1, 1, 1), message },
    ]);
  }
  for (const { runbook, text } of alerts.generator === 'starlight' ? pages : [])
    if (!/^["']?title["']? *[:=]/m.test(text))
      report(resolve(root, alerts.folder, runbook.file), text, [
        {
          code: 'check/missing-title',
          span: spanInLine(1, 1, 1),
          message: 'Unexpected page without `title:`, expected one in its front matter',
        },
      ]);
  return { diagnostics, sources };
}

/** A config that only lists its rule files has their links checked against its `site`. */
function checkSiteLinks(settings: Pick<LoadedConfig, 'config' | 'folder'>, cwd: string) {
  const layout = readLayout(settings.config, settings.folder);
  const files = layout ? findDeadLinks(settings, layout) : [];
  return {
    diagnostics: files
      .flatMap(({ diagnostics }) => diagnostics)
      .map((found) => ({ ...found, file: relative(cwd, found.file) })),
    sources: new Map(files.map(({ path, text }) => [relative(cwd, path), text])),
  };
}
