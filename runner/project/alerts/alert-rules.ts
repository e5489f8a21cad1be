// Reads the repository's rule files. Loaded only if the config has any.
import { readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../errors.ts';
import type { Violation } from '../../page/check/rule.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';
import type { RunbookConfig } from '../config/runbook-config.ts';
import { type AlertRule, parseRuleFile, type RuleFile } from './rule-file.ts';

type Alerts = RunbookConfig['alerts'];

export function rulePatterns(alerts: Alerts = []): readonly string[] {
  return 'rules' in alerts ? alerts.rules : alerts;
}

/** Undefined if a file could not be read whole, and `check` reports that. */
export function readAlertNames(
  alerts: NonNullable<Alerts>,
  folder: string,
): ReadonlySet<string> | undefined {
  if (!('rules' in alerts)) return new Set(readAlertRules(alerts, folder).map(({ name }) => name));
  const files = readRuleFiles(alerts, folder);
  if (files.some(({ problem }) => problem)) return undefined;
  return new Set(files.flatMap(listAlertNames));
}

export function listAlertNames({ rules, grafanaRules }: RuleFile): readonly string[] {
  return [...rules, ...grafanaRules].map(({ rule }) => rule.name);
}

/** Patterns are relative to `folder`. */
export function readAlertRules(alerts: Alerts, folder: string): readonly AlertRule[] {
  return readRuleFiles(alerts, folder).flatMap(({ path, rules, syntaxError }) => {
    if (syntaxError === undefined) return rules.map(({ rule }) => rule);
    throw new UserError(
      `The rule file \`${relative(folder, path)}\` is not valid YAML: ${syntaxError}`,
    );
  });
}

export function readRuleFiles(
  alerts: Alerts,
  folder: string,
  source = '`alerts` in the config',
): readonly (RuleFile & { readonly path: string; readonly text: string })[] {
  const paths = rulePatterns(alerts).flatMap((pattern) => {
    const files = globSync(pattern, { cwd: folder }).sort();
    if (files.length > 0) return files.map((file) => resolve(folder, file));
    throw new UserError(
      `No rule file matches \`${pattern}\`, which ${source} lists`,
      `patterns are relative to \`${folder}\``,
    );
  });
  return [...new Set(paths)].map((path) => {
    try {
      const text = decodeUtf8(readFileSync(path), relative(folder, path));
      return { path, text, ...parseRuleFile(text) };
    } catch (error) {
      if (error instanceof UserError) throw error;
      throw new UserError(
        `Cannot read the rule file \`${relative(folder, path)}\`: ${(error as Error).message}`,
      );
    }
  });
}

/** Whether a comment with a reason stands on the line above the finding in its rule file. */
export function isSilenced({ code, span }: Violation, lines: readonly string[]): boolean {
  return /^\s*# runbook ignore (\S+): *\S/.exec(lines[span.line - 2] ?? '')?.[1] === code;
}
