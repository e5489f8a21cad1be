// A team imports its pages, and gets a diagnosis for an alert without editing them.
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { runCli } from '../../cli/run-cli.ts';

const rule = (name: string, link: string) => `      - alert: ${name}
        expr: up == 0
        annotations:
          summary: Trouble with {{ $labels.namespace }}/{{ $labels.deployment }} on {{ $labels.instance }}.
          runbook: ${link}
`;
const project = {
  'bin/kubectl': '#!/bin/sh\necho "called with $*"\n',
  'rules.yml': `groups:\n  - name: shop\n    rules:\n${rule('CartStuck', 'cartstuck/')}${rule('CartQuiet', 'cartquiet/')}`,
  'runbook.config.mjs': `export const config = {
    path: ['bin'], pages: ['docs'], targets: { here: {} },
    alerts: { rules: ['rules.yml'], folder: 'docs', url: 'https://sre.example/', generator: 'starlight',
      linkPrefix: 'https://sre.example/', linksGetLabels: true },
  };`,
  'wiki/CartQuiet.md': '# CartQuiet\n\nRead [the other page]({{< ref "CartStuck.md" >}}).\n',
  'wiki/CartStuck.md': `# CartStuck

- Look at it with \`kubectl -n $NAMESPACE describe deployment $NAME\`.
- Look at its host with \`kubectl get node <host>\`.

\`\`\`shell
$ kubectl -n $NAMESPACE delete pod $BROKEN
\`\`\`
`,
};

let root = '';
beforeEach(async () => {
  root = await scratchFolder(project);
  chmodSync(join(root, 'bin/kubectl'), 0o755);
  expect((await runCli(root, ['import', 'wiki', '--to', 'docs'])).exitCode).toBe(0);
});

function diagnose(alertname: string) {
  const labels = { alertname, namespace: 'shop', deployment: 'cart', instance: 'db-1:9100' };
  writeFileSync(join(root, 'alert.json'), JSON.stringify(labels));
  return runCli(root, ['run', '--alert', 'alert.json', '--target', 'here']);
}

test('the commands that only read get the labels and run, and the change waits for its value', async () => {
  const { stdout, exitCode } = await diagnose('CartStuck');
  expect(stdout).toContain('called with -n shop describe deployment cart\n');
  expect(stdout).toContain('called with get node db-1\n');
  expect(stdout).not.toContain('called with -n shop delete');
  expect(stdout).toContain('BROKEN:?set it first');
  expect(exitCode).toBe(4);
});

test('a page without steps gets a title and its links, and is found for its alert', async () => {
  expect(readFileSync(join(root, 'docs/CartQuiet.md'), 'utf8')).toBe(
    '---\ntitle: CartQuiet\n---\n\n# CartQuiet\n\nRead [the other page](./CartStuck.md).\n',
  );
  expect((await diagnose('CartQuiet')).stderr).toContain('read https://sre.example/cartquiet/');
});

test('`check` asks only about the change, and a baseline excuses that once', async () => {
  const { stdout } = await runCli(root, ['check', 'docs', '--json']);
  expect(JSON.parse(stdout).diagnostics).toMatchObject([{ code: 'check/unknown-risk' }]);
  writeFileSync(join(root, 'known.json'), stdout);
  const check = () => runCli(root, ['check', 'docs', '--strict', '--baseline', 'known.json']);
  expect((await check()).exitCode).toBe(0);
  const page = join(root, 'docs/CartStuck.md');
  writeFileSync(page, `${readFileSync(page, 'utf8')}\n\`\`\`bash risk=unknown\nreboot\n\`\`\`\n`);
  expect(await check()).toMatchObject({
    exitCode: 2,
    stdout: expect.stringContaining('1 warning'),
  });
});
