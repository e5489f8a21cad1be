// A team imports its pages, and gets a diagnosis for an alert without editing them.
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { block } from '../../../support/judge-page.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { runCli } from '../../cli/run-cli.ts';

const rule = (name: string, link: string) => `      - alert: ${name}
        expr: up == 0
        annotations:
          summary: Trouble with {{ $labels.namespace }}/{{ $labels.deployment }} on {{ $labels.instance }}.
          runbook: ${link}
`;
const project = {
  'bin/kubectl': '#!/bin/sh\necho "called with $*"\n[ "$2" != gone ]\n',
  'rules.yml': `groups:\n  - name: shop\n    rules:\n${rule('CartStuck', 'cartstuck/')}${rule('CartQuiet', 'cartquiet/')}${rule('CartSlow', 'cartslow/')}`,
  'runbook.config.mjs': `export const config = {
    path: ['bin'], pages: ['docs'], targets: { here: {} },
    alerts: { rules: ['rules.yml'], folder: 'docs', url: 'https://sre.example/', generator: 'starlight',
      linkPrefix: 'https://sre.example/', linksGetLabels: true },
  };`,
  'wiki/CartQuiet.md': '# CartQuiet\n\nRead [the other page]({{< ref "CartStuck.md" >}}).\n',
  'wiki/CartSlow.md': [
    '# CartSlow',
    block('console', '$ kubectl get pods\nNAME  READY\nweb-0  1/1'),
    block('sh', 'kubectl get events | grep Evicted'),
    block('sh', 'uname -a'),
    block('sh', 'kubectl logs "$DEPLOYMENT"'),
    block('sh', 'kubectl get nodes'),
  ].join('\n'),
  'wiki/CartStuck.md': `# CartStuck

\`\`\`shell
$ kubectl -n $NAMESPACE describe deployment $NAME
$ kubectl get node <host>
\`\`\`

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

function diagnose(alertname: string, deployment = 'cart') {
  const labels = { alertname, namespace: 'shop', deployment, instance: 'db-1:9100' };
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

test('a diagnosis passes example output and an empty search, and leaves the host to a person', async () => {
  const { stdout, exitCode } = await diagnose('CartSlow');
  expect(stdout).toContain('called with get nodes\n');
  expect(stdout).toContain('These steps are left to you');
  expect(stdout).not.toMatch(/Did not pass|asks for no change/);
  expect(stdout).not.toContain(release());
  expect(exitCode).toBe(0);
});

test('a look that fails is reported, and the diagnosis goes on', async () => {
  const { stdout, exitCode } = await diagnose('CartSlow', 'gone');
  expect(stdout).toMatch(/called with logs gone\n.*Did not pass.*called with get nodes\n/s);
  expect(exitCode).toBe(1);
});

test('on a page that its team has made its own, an empty search is a failed check', async () => {
  const page = join(root, 'docs/CartSlow.md');
  writeFileSync(page, readFileSync(page, 'utf8').replace('[imported]', '[]'));
  const { stdout, exitCode } = await diagnose('CartSlow');
  expect(stdout).not.toContain('called with get nodes');
  expect(exitCode).toBe(1);
});

test('a page without steps gets a title and its links, and is found for its alert', async () => {
  expect(readFileSync(join(root, 'docs/CartQuiet.md'), 'utf8')).toBe(
    '---\ntitle: CartQuiet\nrunbook:\n  tags: [imported]\n  alerts:\n    - CartQuiet\n---\n\n<a id="cartquiet"></a>\n\nRead [the other page](./CartStuck.md).\n',
  );
  expect((await diagnose('CartQuiet')).stderr).toContain('read https://sre.example/cartquiet/');
});

test('`check` suggests only a risk for the change, and a baseline excuses that once', async () => {
  const { stdout } = await runCli(root, ['check', 'docs', '--tag', 'imported', '--json']);
  expect(JSON.parse(stdout).diagnostics).toMatchObject([{ code: 'check/unknown-risk' }]);
  writeFileSync(join(root, 'known.json'), stdout);
  const check = () =>
    runCli(root, ['check', 'docs', '--tag', 'imported', '--strict', '--baseline', 'known.json']);
  expect((await check()).exitCode).toBe(0);
  const page = join(root, 'docs/CartStuck.md');
  writeFileSync(page, `${readFileSync(page, 'utf8')}\n\`\`\`bash risk=unknown\nreboot\n\`\`\`\n`);
  expect(await check()).toMatchObject({
    exitCode: 2,
    stdout: expect.stringContaining('1 warning'),
  });
});
