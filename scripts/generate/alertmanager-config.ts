// The shipped routes, inhibitions and receivers as a resource of the Prometheus operator.
import { readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parse, stringify } from 'yaml';
import type { GeneratedFile } from './generated-file.ts';

const deployments = resolve(import.meta.dirname, '../../deployments');
const secret = (key: string) => ({ name: 'engram-alerting', key });

export function alertmanagerConfig(): GeneratedFile {
  const { global: _, ...file } = parse(
    readFileSync(join(deployments, 'alertmanager/alertmanager.yml'), 'utf8'),
  );
  const resource = {
    apiVersion: 'monitoring.coreos.com/v1alpha1',
    kind: 'AlertmanagerConfig',
    metadata: { name: 'engram', namespace: 'engram' },
    // The stack's own alerts about this namespace keep their routes.
    spec: convert({ ...file, route: { matchers: ['alertname=~"Engram.+"'], ...file.route } }),
  };
  return {
    path: join(deployments, 'kubernetes/monitoring/alertmanagerconfig.yaml'),
    text: `# Written by \`npm run reference\` from deployments/alertmanager/alertmanager.yml. Change it there.\n${stringify(resource, { lineWidth: 0 })}`,
  };
}

function convert(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(convert);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => convertEntry(key, inner)));
}

function convertEntry(key: string, value: unknown): readonly [string, unknown] {
  if (key.endsWith('matchers'))
    return [key.replace('_matchers', 'Match'), (value as string[]).map(matcherOf)];
  if (key === 'routing_key_file') return ['routingKey', secret(basename(String(value)))];
  if (key === 'links')
    return [
      'pagerDutyLinkConfigs',
      (value as { href: string; text: string }[]).map(({ href, text }) => ({ href, alt: text })),
    ];
  if (key === 'slack_configs')
    return [
      'slackConfigs',
      (value as object[]).map((one) => convert({ apiURL: secret('slack-url'), ...one })),
    ];
  return [key.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase()), convert(value)];
}

function matcherOf(text: string) {
  const [, name, matchType, value] = /^(\w+)(=~|!~|!=|=)"(.*)"$/.exec(text) ?? [];
  if (name === undefined) throw new Error(`Unexpected matcher \`${text}\`, expected name="value"`);
  return { name, matchType, value };
}
