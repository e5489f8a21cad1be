// What the runner does for a site and its writers: examples, links, tabs and shared sections.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { block } from '../../support/judge-page.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, runCli } from './run-cli.ts';

const config = `export const config = {
  template: [], local: true, secrets: ['TOKEN'], targets: { live: { policy: 'open' } },
  site: { folder: 'docs', routes: ['/calculator/'], examples: true },
};`;
const project = (files: Record<string, string>) =>
  scratchFolder({ 'runbook.config.mjs': config, ...files });
const step = (name: string) =>
  block(`bash name=${name} risk=read-only`, 'echo up') + block('text expect', 'up');

async function run(cwd: string, ...args: string[]) {
  const { stdout, stderr, exitCode } = await runCli(
    cwd,
    ['run', 'docs/a.md', '--reporter', 'json', ...args],
    { TOKEN: 'hunter22' },
  );
  expect(exitCode, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
}

async function messages(cwd: string): Promise<string[]> {
  const { diagnostics } = JSON.parse((await runCli(cwd, ['check', 'docs', '--json'])).stdout);
  return diagnostics.map(({ message }: { message: string }) => message);
}

describe('an example', () => {
  const text = page(
    block('bash', 'echo "db-a $TOKEN"') +
      block('text expect', '<NODE word> <word>') +
      block('bash', 'echo s3cr3t') +
      block('text expect', '<secret>'),
  );

  test('has the output and the values of a step, and no secret', async () => {
    const [first, second] = (await run(await project({ 'docs/a.md': text }))).runbooks[0].steps;
    expect(first.example).toEqual({ output: 'db-a [secret TOKEN]', values: { NODE: 'db-a' } });
    expect(second).not.toHaveProperty('example');
  });

  test('is not kept on a target, or unless the config asks for it', async () => {
    const live = await run(await project({ 'docs/a.md': text }), '--target', 'live');
    const unasked = await run(
      await project({ 'docs/a.md': text, 'runbook.config.mjs': noTemplate }),
    );
    expect(JSON.stringify([live, unasked])).not.toContain('"example"');
  });
});

test('dead links and anchors fail the check, but never stop a run', async () => {
  const alive = [
    '#step-look',
    'Sub/My%20Page.md#größe',
    '/sub/my-page/#gr%C3%B6%C3%9Fe',
    '../own/',
    '/calculator',
    '/alerts/',
    '/a.pdf',
    '/operations/runbooks/disk-full?node=a',
    'https://example.invalid/',
  ];
  const links = [...alive, '#gone', '/gone/', '_draft.md', '/a/#Step-look'].map(
    (url) => `[a](${url})`,
  );
  const cwd = await project({
    'docs/a.md': page(
      `${step('look')}${links.join('\n')}\n\n\`[code](/none/)\`[^1]\n\n[^1]: Note\n`,
      '  alerts: [DiskFull]\n',
    ),
    'docs/Sub/My Page.md': '## Größe\n',
    'docs/b.md': '---\ntitle: B\nslug: own\n---\n',
    'docs/_draft.md': 'Draft',
    'docs/c.mdx': page(step('look')),
    'public/a.pdf': '',
  });
  expect(await messages(cwd)).toEqual([
    '`docs/a.md` has no anchor `#gone`',
    'The site has no `/gone/`',
    'The site has no `_draft.md`',
    '`docs/a.md` has no anchor `#Step-look`',
    'The site cannot publish this runbook: its name ends in `.mdx`, not `.md`',
  ]);
  await run(cwd);
});

test.for([
  ['systemd', 'kubernetes'],
  ['kubernetes', 'systemd'],
])('the tab %s runs, and %s is reported as not proved', async ([chosen, other]) => {
  const tabs = ['systemd', 'kubernetes'].map(
    (name) => `### ${name}\n\n<!-- tab: PLATFORM=${name} -->\n\n${step(name)}`,
  );
  const facts =
    '  parameters:\n    PLATFORM: { description: Where., choices: [systemd, kubernetes], example: systemd }\n';
  const cwd = await project({
    'docs/a.md': page(`${tabs.join('')}### Both\n\n${step('both')}`, facts),
  });
  expect(await messages(cwd)).toEqual([]);
  expect(await run(cwd, '--param', `PLATFORM=${chosen}`)).toMatchObject({
    runbooks: [{ steps: [{ id: chosen }, { id: 'both' }] }],
    unproved: [{ step: other }],
  });
});

describe('a shared section', () => {
  const marks = (copy: string) =>
    `<!-- shared: _shared/up.md -->\n${copy}<!-- /shared -->\n\nAfter.\n`;

  test.for(['\n', '\r\n'])(
    'is copied by --fix into a page whose lines end in %j, and runs',
    async (end) => {
      const pageWith = (copy: string) => `\uFEFF${page(marks(copy))}`.replaceAll('\n', end);
      const cwd = await project({
        'docs/a.md': pageWith(`\n${step('old')}`),
        'docs/_shared/up.md': `\uFEFF${step('new').replaceAll('\n', '\r\n')}`,
      });
      expect(await messages(cwd)).toEqual([
        expect.stringContaining('differs from `_shared/up.md`'),
      ]);
      expect((await runCli(cwd, ['check', '--fix', 'docs'])).exitCode).toBe(0);
      expect(readFileSync(join(cwd, 'docs/a.md'), 'utf8')).toBe(pageWith(`\n${step('new')}`));
      expect((await run(cwd)).runbooks[0].steps).toMatchObject([{ id: 'new' }]);
    },
  );

  test.for([
    [marks('Kept.\n').replace('up.md', 'gone.md'), 'Cannot find `_shared/gone.md`'],
    ['<!-- shared: _shared/up.md -->\n\nKept.\n', 'Missing `<!-- /shared -->`'],
  ])('that cannot be copied leaves the page alone: %j', async ([text = '', message]) => {
    const cwd = await project({ 'docs/a.md': text, 'docs/_shared/up.md': 'New.' });
    expect((await runCli(cwd, ['check', '--fix', 'docs'])).stdout).toContain(message);
    expect(readFileSync(join(cwd, 'docs/a.md'), 'utf8')).toBe(text);
  });
});
