// Reads the alerts in the repository's rule files. Loaded only if the config has any.
import { globSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { UserError } from '../errors.ts';

export interface AlertRule {
  readonly name: string;
  /** PromQL, without surrounding white space. */
  readonly expression: string;
  /** Its `for`, as written; `0s` if it has none. */
  readonly pendingFor: string;
  readonly severity: string | undefined;
  readonly summary: string | undefined;
  readonly description: string | undefined;
  readonly runbookUrl: string | undefined;
  readonly dashboardUrl: string | undefined;
}

export function readAlertNames(patterns: readonly string[], folder: string): ReadonlySet<string> {
  return new Set(readAlertRules(patterns, folder).map(({ name }) => name));
}

/** `patterns` are relative to `folder`. Supports Prometheus rule files and Kubernetes `PrometheusRule` objects. */
export function readAlertRules(patterns: readonly string[], folder: string): readonly AlertRule[] {
  return patterns.flatMap((pattern) => {
    const files = globSync(pattern, { cwd: folder }).sort();
    if (files.length === 0) {
      throw new UserError(
        `No rule file matches \`${pattern}\`, which \`alerts\` in the config lists`,
        `patterns are relative to \`${folder}\``,
      );
    }
    return files.flatMap((file) => rulesIn(resolve(folder, file), folder));
  });
}

function rulesIn(path: string, folder: string): readonly AlertRule[] {
  return parseAllDocuments(readFileSync(path, 'utf8')).flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined) {
      const [first = error.message] = error.message.split('\n');
      throw new UserError(
        `The rule file \`${relative(folder, path)}\` is not valid YAML: ${first}`,
      );
    }
    const content = document.toJS() as unknown;
    return groupsOf(content).flatMap((group) => listOf(group, 'rules').flatMap(alertOf));
  });
}

function groupsOf(content: unknown): readonly unknown[] {
  const groups = listOf(content, 'groups');
  return groups.length > 0 ? groups : listOf(fieldOf(content, 'spec'), 'groups');
}

function alertOf(rule: unknown): readonly AlertRule[] {
  const name = fieldOf(rule, 'alert');
  if (typeof name !== 'string') return [];
  const annotations = fieldOf(rule, 'annotations');
  return [
    {
      name,
      expression: textOf(rule, 'expr') ?? '',
      pendingFor: textOf(rule, 'for') ?? '0s',
      severity: textOf(fieldOf(rule, 'labels'), 'severity'),
      summary: textOf(annotations, 'summary'),
      description: textOf(annotations, 'description'),
      runbookUrl: textOf(annotations, 'runbook_url'),
      dashboardUrl: textOf(annotations, 'dashboard_url'),
    },
  ];
}

function textOf(value: unknown, key: string): string | undefined {
  const found = fieldOf(value, key);
  return typeof found === 'string' || typeof found === 'number' ? `${found}`.trim() : undefined;
}

function listOf(value: unknown, key: string): readonly unknown[] {
  const found = fieldOf(value, key);
  return Array.isArray(found) ? found : [];
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}
