// An alert's page whose diagnosis leads to a remedy of its own, to another page, or to a person.
import { page } from '../../cli/run-cli.ts';
import { change, step } from './live-pages.ts';

const node = '  parameters:\n    NODE: { description: The node., example: db-a, label: node }\n';

const down = `## Diagnosis

${step('diagnose risk=read-only', 'echo "asking $NODE"; cat state')}| If it reports | Then |
| --- | --- |
| \`stopped\` | [Restart](#restart) |
| \`full on <DISK word>\` | [Free space](disk.md#free-space) |
| \`no power\` | [Power](#power) |
| \`on fire\` | [Escalate](#escalate) |
| \`healthy\` | [Verification](#verification) |

## Restart

Restarting takes a minute.

${step('start risk=mutating', 'echo "start $NODE" >>effects; echo healthy >state')}${change('undrain $NODE', 'undrain')}## Power

\`\`\`text name=power-on by=hand
touch executed; switch on $NODE.
\`\`\`

## Verification

${step('verify risk=read-only', 'cat state', 'healthy')}## Escalate

Call the fire brigade.
`;

const disk = `## Free space

Old logs can go.

${step('start risk=mutating', 'echo "free $DISK" >>effects; echo healthy >state')}`;

const roll = `## Steps

${step('list risk=read-only', 'HOSTS=$(echo a b c)')}### Each host

<!-- each=HOST -->

${step('find risk=read-only', 'echo "pid-$HOST"', '<PID word>')}${change('stop $PID', 'stop')}## Verification

${step('verify risk=read-only', 'true')}`;

export function routedFiles(state: string, config = ''): Record<string, string> {
  return {
    'docs/down.md': page(down, `  alerts: [NodeDown]\n  aliases: [host-gone]\n${node}`),
    'docs/disk.md': page(
      disk,
      '  parameters:\n    DISK: { description: The disk., example: sda }\n',
    ),
    'docs/roll.md': page(roll),
    'alert.json': JSON.stringify({ alerts: [{ labels: { alertname: 'NodeDown', node: 'db-a' } }] }),
    state: `${state}\n`,
    'runbook.config.mjs': `export const config = {
  template: [], local: true,
  rules: { 'check/unverified-change': 'off' },
  pages: ['docs'],
  docs: 'https://docs.example',
  targets: { prod: { policy: 'production' }, frozen: { policy: { mutating: 'refuse' } } },
  ${config}
};
`,
  };
}

export const scenario = `---
title: The node is stopped
scenario: { alert: NodeDown, labels: { node: db-a } }
---

## Cause

${change('broken')}## Outcome

${step('mended', 'cat state', 'healthy')}`;
