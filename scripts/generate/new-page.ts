// A new runbook with its scenario, and for an alert its rule and the rule's test. They pass as they are: all are about a
// node that was left drained, for the writer to replace piece by piece.
import { basename } from 'node:path';
import { docsUrl } from '../../ops/cli/docs.ts';
import { alertSlug } from '../../runner/index.ts';
import { groupLabel } from '../../starlight/index.ts';
import { grafanaUrl } from '../monitoring/links.ts';

const fence = '```';

/** `id`: `FOLDER/NAME`. Returns texts by their path in the project. */
export function newPageFiles(
  id: string,
  alert?: { readonly name: string; readonly hasRule: boolean },
): Readonly<Record<string, string>> {
  const name = basename(id);
  return {
    [`content/operations/${id}.md`]: page(groupLabel(name), alert?.name),
    [`content/_scenarios/${name}/first-cause.md`]: scenario(id, alert?.name),
    ...(alert?.hasRule === false && {
      [`deployments/prometheus/${name}-alerts.yml`]: rule(name, alert.name),
      [`deployments/prometheus/${name}-alerts.test.yml`]: ruleTest(name, alert.name),
    }),
  };
}

function page(title: string, alert: string | undefined): string {
  return `---
title: ${title}
description: A node is drained. Put it back into service.
runbook:
  risk: low
  duration: 5m
  prerequisites:
    - An operator host with \`jq\` and \`engram-ops\`
  refusals: ['refused:']
  rollback: Drain the node again.${alert ? `\n  alerts: [${alert}]` : ''}
  parameters:
    NODE:
      description: The affected node.
      type: word
      example: db-a
      label: node
---

## ${alert ? 'What this means' : 'When to use'}

This node is *drained*: it keeps its copies, but leads no space. Clients notice nothing, because the other nodes do its work. Respond within 30 minutes.

:::caution
Do not end the drain while a colleague is still working on the host.
:::

## Find the cause

This asks the cluster about the node, and changes nothing.

${fence}bash name=diagnose risk=read-only
engram-ops api GET "/cluster/nodes/$NODE" | jq -r '"draining: \\(.draining)"'
${fence}

| If it reports | It means | Then |
| --- | --- | --- |
| \`draining: true\` | Somebody has drained the node | [End the drain](#end-the-drain) |
| \`draining: false\` | The node is in service | [Verification](#verification) |

### End the drain

The node may lead spaces again. No data moves, and nothing restarts.

${fence}bash name=fix risk=mutating
engram-ops node undrain "$NODE"
${fence}

${fence}bash undo
engram-ops node drain "$NODE" --retry
${fence}

## Verification
${alert ? writeAlertCheck(alert) : ''}
${fence}bash name=verify risk=read-only within=2m
engram-ops health
${fence}

${fence}text expect
...
All checks passed
${fence}

## Rollback

Run \`engram-ops node drain "$NODE"\`.
`;
}

function writeAlertCheck(alert: string): string {
  return `
${fence}bash name=verify-alert risk=read-only timeout=5m
engram-ops alert check ${alert} --within 2m
${fence}

${fence}text expect
...
The condition is over
${fence}
`;
}

function scenario(id: string, alert: string | undefined): string {
  const start = alert
    ? [
        `alert: ${alert}`,
        'labels: { node: $HIT }',
        "firstScreen: { shows: ['draining: true'] }",
        'tags: [drill]',
      ]
    : [`page: ../../operations/${id}.md`, 'parameters: { NODE: $HIT }', 'tags: [planned]'];
  return `---
title: A node was left drained
scenario:
  fixture: cluster
  ${start.join('\n  ')}
---

## Cause

${fence}bash name=cause risk=destructive timeout=5m
engram-ops node drain "$HIT" --retry
${fence}

## Outcome

${fence}bash name=outcome risk=mutating timeout=12m
mended && engram-ops api GET "/cluster/nodes/$HIT" | jq .draining
${fence}

${fence}text expect
mended
false
${fence}
`;
}

function rule(name: string, alert: string): string {
  const node = '{{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}';
  return `groups:
  - name: engram_${name.replaceAll('-', '_')}
    rules:
      - alert: ${alert}
        expr: engram_node_draining{job="engram"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is drained"
          description: The other nodes do its work. Clients notice nothing.
          runbook_url: '${docsUrl}/operations/runbooks/${alertSlug(alert)}?node=${node}'
          dashboard_url: '${grafanaUrl}/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node=${node}'
`;
}

function ruleTest(name: string, alert: string): string {
  const firing = `count by (instance) (ALERTS{alertname="${alert}", alertstate="firing"})`;
  return `rule_files: [${name}-alerts.yml]
tests:
  - interval: 1m
    input_series:
      - series: engram_node_draining{job="engram", instance="db-a:7432"}
        values: 0 1 1
    promql_expr_test:
      - expr: ${firing}
        eval_time: 1m
        exp_samples: []
      - expr: ${firing}
        eval_time: 2m
        exp_samples: [{ labels: '{instance="db-a:7432"}', value: 1 }]
`;
}
