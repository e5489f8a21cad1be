// A site that existed before its runbooks: a base, its own sidebar, `status.md`, MDX and two locales.

export const docs = 'src/content/docs';

export const queue = `---
title: Drain the queue
description: When the queue is long.
runbook:
  risk: low
  duration: 5m
  prerequisites: []
  rollback: Nothing to undo.
  alerts: [QueueLong]
---

## Steps

Never use --force. See [the graph](/grafana/d/queue), [the disk](../disk/) and [the status](/handbook/status/).

\`\`\`bash name=look risk=read-only
# /etc/queue.conf
if [ -e long ]; then echo long; else echo short; fi
\`\`\`

| If it reports | Then |
| --- | --- |
| \`short\` | Continue |
| \`long\` | [Drain it](#drain-it) |
| \`full\` | [Check the disk](/handbook/ops/disk/#steps) |
| anything else | Stop: call the owner |

### Drain it

\`\`\`bash name=drain risk=mutating
rm long
\`\`\`

\`\`\`bash name=see risk=read-only
test ! -e long && echo drained
\`\`\`

\`\`\`text expect
drained
\`\`\`
`;

export const translatedQueue = queue
  .replace('Drain the queue', 'Die Warteschlange leeren')
  .replace('## Steps', '## Schritte')
  .replaceAll('Drain it', 'Leeren')
  .replace('#drain-it', '#leeren')
  .replace('call the owner', 'anrufen')
  .replace('/handbook/ops/', '/handbook/de/ops/');

export const disk = `---
title: Check the disk
runbook: { risk: low, duration: 5m, prerequisites: [], rollback: Nothing to undo., fixture: none }
---

## Steps

\`\`\`bash name=free risk=read-only
echo 40 free
\`\`\`

\`\`\`text expect
<integer> free
\`\`\`
`;

const scenario = `---
title: The queue is long
scenario: { alert: QueueLong }
---

## Cause

\`\`\`bash risk=mutating
touch long
\`\`\`

## Outcome

\`\`\`bash risk=read-only
test ! -e long && echo gone
\`\`\`

\`\`\`text expect
gone
\`\`\`
`;

const status = `---
title: Status of our services
description: What works today.
owner: platform
---

In the '90s, a 5" disk held "(a)" or "\`b\`"s --- rock 'n' roll. . . .

It's "fine" -- mostly... <span class="badge">up</span>

[Home](/handbook/), [untranslated](/handbook/de/ops/disk/), [Grafana](/grafana/d/x), [the host's status](/status/), [a runbook](../ops/queue/).

:::note
An aside.
:::

\`\`\`sh
# Ask for it
curl	-s status
\`\`\`

\`\`\`js
// status.js
export const up = true;
\`\`\`
`;

const home = `---
title: Handbook
description: All about us.
---

import { Card, Code } from '@astrojs/starlight/components';

<Card title="Start">It's [here](/handbook/status/).</Card>

<Code code={'echo\\thello'} lang="sh" />
`;

export function writeConfig(site: object = {}): string {
  const move = {
    '/status/': '/runbook-status/',
    '/operations/runbooks/': '/alert/',
    '/runs.json': '/data/runs.json',
  };
  return `export const config = ${JSON.stringify({
    pages: [docs],
    template: ['Steps'],
    docs: 'https://sre.example/handbook',
    alerts: {
      rules: ['rules.yml'],
      folder: docs,
      url: 'https://sre.example/handbook/',
      generator: 'starlight',
    },
    site: {
      folder: docs,
      examples: true,
      base: '/handbook',
      locales: ['root', 'de'],
      move,
      ...site,
    },
    targets: { here: {} },
  })};`;
}

export const guestProject: Readonly<Record<string, string>> = {
  'runbook.config.mjs': writeConfig(),
  'rules.yml':
    'groups: [{ rules: [{ alert: QueueLong, expr: n > 4, annotations: { runbook_url: "https://sre.example/handbook/alert/queue-long" } }] }]',
  'alert.json': '{ "alertname": "QueueLong" }',
  'src/content/_scenarios/long.md': scenario,
  'src/content/_fixtures/none.md':
    '---\ntitle: Nothing\nfixture: {}\n---\n\n## Setup\n\n```bash\ntrue\n```\n\n## Teardown\n\n```bash\ntrue\n```\n',
  [`${docs}/index.mdx`]: home,
  [`${docs}/status.md`]: status,
  [`${docs}/ops/queue.md`]: queue,
  [`${docs}/ops/disk.md`]: disk,
  [`${docs}/de/ops/queue.md`]: translatedQueue,
};
