// What `init --lab` writes: a small real service, and an alert for it with a page and a scenario.
import { join, relative } from 'node:path';
import { packageName } from '../../system/version.ts';
import type { FirstFile } from './first-pages.ts';

/** Relative to the working directory. */
export interface Layout {
  readonly pages: string;
  /** Has `_fixtures` and `_scenarios`. */
  readonly tests: string;
  /** Where the pages will be published. */
  readonly url: string;
  readonly hasSite: boolean;
}

export const exampleRules = 'monitoring/example-rules.yml';
export const exampleAlert = 'ExampleServiceDown';

const unit = 'prometheus-node-exporter';

export function fence(info: string, code: string): string {
  return `\`\`\`${info}\n${code}\n\`\`\``;
}

const labFile = (
  root: string,
  schema: string,
  rules: readonly string[],
) => `# yaml-language-server: $schema=${join(root, schema)}
# Replace the example service with yours. \`runbook explain lab-file\` has all keys.
reuse: true # the hosts are set up once, and each scenario boots a copy
hosts:
  app:
    count: [2, 3]
    packages: [${unit}]
    service: { unit: ${unit}, ports: [9100] }
    # livedIn: true # adds a firewall and a neighbour, which your pages must leave alone

ready: for host in $LAB_HOSTS_APP; do curl -fsS "$host:9100" > /dev/null; done

monitoring:
  prometheus: ${join(root, 'monitoring/example-prometheus.yml')}
  alertmanager: ${join(root, 'monitoring/example-alertmanager.yml')}
  rules: ${JSON.stringify(rules.map((pattern) => join(root, pattern)))}
  targets: { app: ['app:9100'] }
`;

const bareLabFile = `# The machines on which the drafts are tested. Add your service: \`runbook explain lab-file\` has all keys.
reuse: true
hosts:
  app: { count: 1 }

ready: ssh "$LAB_HOSTS_APP" true
`;

const fixture = (own: string, volatile: string) => `---
title: The lab
description: Debian machines from lab.yml, with names drawn from the seed.
fixture:
  shell: OPERATOR_SHELL
  scenarioShell: SCENARIO_SHELL
  private: [runbook-lab]
  audit:
    record: RECORD
    own: [${own}]
    volatile: [${volatile}]
---

## Setup

${fence('bash name=start-lab risk=mutating timeout=30m', 'runbook-lab up "$RUNBOOK_FIXTURES/lab.yml" --seed "$RUNBOOK_SEED" --json')}

${fence('json expect', '{ "lab": "<LAB word>", "isolation": "<ISOLATION word>", "shell": "<OPERATOR_SHELL string>", "scenarioShell": "<SCENARIO_SHELL string>", "record": "<RECORD string>" }')}

## Teardown

${fence('bash name=end-lab risk=destructive', `[ -z "\${LAB:-}" ] || runbook-lab down --lab "$LAB"`)}
`;

const isActive = `ssh "$HOST" systemctl is-active ${unit}`;

const page = `---
title: The service is down
description: Find out why the service on one host does not answer, and start it again.
runbook:
  risk: low
  duration: 5m
  prerequisites: []
  rollback: Stop the service again.
  alerts: [${exampleAlert}]
  tries: 1
  parameters:
    HOST: { description: The host in the alert., pattern: '[\\w.-]+', example: app-1, label: host }
---

## What this means

Prometheus cannot reach the service on one host. The other hosts still serve, so users notice nothing, and this can wait until the morning.

> [!WARNING]
> Do not restart the service on the other hosts. They are all that is left.

## Steps

This asks systemd whether the service runs, and changes nothing.

${fence('bash name=diagnose risk=read-only', isActive)}

| If it reports | It means | Then |
| --- | --- | --- |
| \`active\` | The service runs again | [Verification](#verification) |
| \`inactive\` or \`failed\` | It was stopped, or it has crashed | [Start the service](#start-the-service) |
| anything else | The host is in another state | [Escalate](#escalate) |

### Start the service

The service keeps no data, so starting it is safe.

${fence('bash name=start risk=mutating undo="unneeded: the service is meant to run"', `ssh "$HOST" sudo systemctl start ${unit}`)}

## Verification

${fence('bash name=verify risk=read-only within=30s', `curl -sS --max-time 5 -o /dev/null -w '%{http_code}\\n' "$HOST:9100"`)}

${fence('text expect', '200')}

## Escalate

Send the output of the first step to the owner of the host.
`;

const scenario = `---
title: The service was killed
scenario:
  fixture: lab
  alert: ${exampleAlert}
  labels: { host: $HIT }
---

## Cause

${fence('bash name=cause risk=destructive', 'read -r HIT _ <<< "$LAB_SHUFFLED_APP"\nrunbook-lab fault inject kill --host "$HIT"')}

## Outcome

${fence('bash name=outcome risk=read-only', isActive.replace('HOST', 'HIT'))}

${fence('text expect', 'active')}
`;

const rules = (link: string) => `groups:
  - name: example
    rules:
      - alert: ${exampleAlert}
        expr: up{job="app"} == 0
        for: 10s
        labels: { severity: warning }
        annotations:
          summary: The service on {{ $labels.host }} does not answer.
          runbook_url: ${link}?host={{ $labels.host | urlquery }}
`;

const prometheus = `global: { scrape_interval: 5s, evaluation_interval: 5s }
scrape_configs:
  - job_name: app
    relabel_configs: [{ source_labels: [__address__], regex: '(.+):\\d+', target_label: host }]
`;

const alertmanager = `route: { receiver: team, group_by: [alertname], group_wait: 5s, group_interval: 10s }
receivers:
  - name: team
    webhook_configs: [{ url: 'https://chat.example/alerts' }]
`;

export function labPath({ tests }: Layout): string {
  return join(tests, '_fixtures/lab.yml');
}

/** The least that the scenarios of drafts need. */
export function bareLab(layout: Layout): readonly FirstFile[] {
  return [
    { path: join(layout.tests, '_fixtures/lab.md'), text: fixture('', '') },
    { path: labPath(layout), text: bareLabFile },
  ];
}

/** `patterns`: of all rule files. */
export function firstLab(layout: Layout, patterns: readonly string[]): readonly FirstFile[] {
  const { pages, tests, url, hasSite } = layout;
  const root = relative(join(tests, '_fixtures'), '.');
  const link =
    url + (hasSite ? 'operations/runbooks/example-service-down' : 'example-service-down.md');
  return [
    { path: join(pages, 'example-service-down.md'), text: page },
    { path: join(tests, '_scenarios/example-service-killed.md'), text: scenario },
    {
      path: join(tests, '_fixtures/lab.md'),
      text: fixture(`'unit:${unit}.service'`, '/var/lib/prometheus/'),
    },
    {
      path: labPath(layout),
      text: labFile(root, `node_modules/${packageName}/public/schemas/lab-1.json`, patterns),
    },
    { path: exampleRules, text: rules(link) },
    { path: 'monitoring/example-prometheus.yml', text: prometheus },
    { path: 'monitoring/example-alertmanager.yml', text: alertmanager },
  ];
}
