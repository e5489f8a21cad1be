// The shipped rules as a resource of the Prometheus operator, which reads no rule files.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse, stringify } from 'yaml';
import { monitoringFiles } from '../monitoring/files.ts';
import type { GeneratedFile } from './generated-file.ts';

const deployments = resolve(import.meta.dirname, '../../deployments');

export function prometheusRule(): GeneratedFile {
  const folder = join(deployments, 'prometheus');
  // Some of the rule files are generated as well, and may be about to change.
  const generated = new Map(monitoringFiles().map(({ path, text }) => [path, text]));
  const groups = readdirSync(folder)
    .filter((name) => name.endsWith('-alerts.yml'))
    .sort()
    .flatMap((name) => {
      const path = join(folder, name);
      const text = generated.get(path) ?? readFileSync(path, 'utf8');
      return (parse(text) as { readonly groups: readonly { readonly rules: readonly Rule[] }[] })
        .groups;
    })
    .map((group) => ({ ...group, rules: group.rules.map(forKubernetes) }));
  const resource = {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: {
      name: 'engram',
      namespace: 'engram',
      labels: { 'app.kubernetes.io/name': 'engram' },
    },
    spec: { groups },
  };
  return {
    path: join(deployments, 'kubernetes/monitoring/prometheusrule.yaml'),
    text: `# Written by \`npm run reference\` from deployments/prometheus/*-alerts.yml. Change it there.\n${stringify(
      resource,
      // No anchors: not every tool for Kubernetes reads them.
      { lineWidth: 0, aliasDuplicateObjects: false },
    )}`,
  };
}

type Rule = {
  readonly alert?: string;
  readonly labels?: object;
};

/** The operator routes an alert by its label `namespace`, which an aggregation drops. */
function forKubernetes(rule: Rule): Rule {
  if (rule.alert === undefined) return rule;
  return { ...rule, labels: { ...rule.labels, namespace: 'engram' } };
}
