// The link of an alert leads to its page, whatever publishes the page.
import { expect, test } from 'vitest';
import { checkAlerts } from '../../../../runner/authoring/check/alerts.ts';
import type { AlertsConfig } from '../../../../runner/project/config/runbook-config.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const url = 'https://sre.example/ops/';
const rule = (link: string, alert = 'DiskFull') => ({ alert, annotations: { runbook_url: link } });
const rules = (...all: object[]) => JSON.stringify({ groups: [{ rules: all }] });

async function messages(files: Record<string, string>, more: Partial<AlertsConfig> = {}) {
  const folder = await scratchFolder(files);
  const alerts = { rules: ['*.yml'], folder: '.', url, generator: 'hugo', ...more } as const;
  return checkAlerts({ config: { alerts }, folder }, folder).diagnostics.map(
    ({ message }) => message,
  );
}

const runbook = `---
title: Disk
runbook:
  { risk: low, duration: 1m, prerequisites: [], rollback: None., alerts: [DiskFull],
    parameters: { HOST: { description: A host., example: a, label: node } } }
---
`;

test.for([
  ['hugo', 'Host (Care)/DiskFull.md', '', 'host-care/diskfull', 'Host%20Care/DiskFull'],
  ['hugo', 'DiskFull/_index.md', '', 'diskfull/', 'diskfull/_index'],
  ['hugo', 'a/DiskFull.md', '+++\r\nslug = "full"\r\n+++\r\n', 'a/full/', 'a/diskfull/'],
  ['hugo', 'a/DiskFull.md', '---\naliases: [old]\n---\n', 'a/old/', 'old/'],
  ['mkdocs', 'DiskFull.md', '', 'DiskFull/', 'diskfull/'],
  [
    'mkdocs',
    'DiskFull/README.md',
    '## Été - fix\n## Été - fix\n',
    'DiskFull/#ete-fix_1',
    'DiskFull/#été---fix',
  ],
  ['mkdocs', 'all.md', '## Disk full {: #full }\n', 'all/#full', 'all/#disk-full'],
  ['docusaurus', '01-hosts/02-disk.mdx', '# DiskFull\n', 'hosts/disk', '01-hosts/02-disk'],
  ['docusaurus', 'a/disk-full.md', '---\nid: full\n---\n', 'a/full', 'a/disk-full'],
  ['docusaurus', 'DiskFull/DiskFull.md', '', 'DiskFull', 'DiskFull/DiskFull'],
  ['none', 'DiskFull.md', '<a name="fix"></a>\n', 'DiskFull.md#fix', 'DiskFull'],
  [
    'starlight',
    'a.md',
    runbook,
    'operations/runbooks/disk-full?node={{ printf "#&%s" $labels.x }}',
    'a/?node=a&instance=a',
  ],
  [
    'starlight',
    'disk-full.md',
    '---\ntitle: Disk\n---\n',
    'disk-full/',
    'operations/runbooks/disk-full',
  ],
] as const)(
  '%s publishes %s with %j at %s, and not at %s',
  async ([generator, file, text, good, bad]) => {
    const follow = (link: string) =>
      messages({ [file]: text, 'a.yml': rules(rule(url + link)) }, { generator });
    expect(await follow(good)).toEqual([]);
    expect(await follow(bad)).toHaveLength(1);
  },
);

test.for([
  ['', 'is missing'],
  ['/ops/all/', 'is not a complete URL'],
  ['https://sre.example/ops-old/all/', 'is not below'],
  [`${url}{{ $labels.job }}`, 'cannot be checked'],
  [`${url}other/`, 'leads to another page'],
  [`${url}all/#diskslow`, 'leads to the section for `DiskSlow`'],
] as const)('the link %j %s', async ([link, reason]) => {
  const pages = { 'all.md': '## DiskFull\n## DiskSlow\n', 'other.md': '' };
  expect(
    await messages({ ...pages, 'a.yml': rules(rule(link), rule(`${url}all`, 'DiskSlow')) }),
  ).toEqual([expect.stringContaining(reason)]);
});

test('an alert may share a page or be exempt, but a draft is no page', async () => {
  const all = rules(rule(`${url}diskfull`), rule(`${url}disks`, 'DiskSlow'), rule('', 'Watchdog'));
  const files = { 'DiskFull.md': '---\ndraft: true\n---\n', 'disks.md': '', 'a.yml': all };
  expect(await messages(files, { without: ['Watchdog'] })).toEqual([
    expect.stringContaining('`DiskFull` has no page'),
  ]);
});

test.for([
  ['groups: {{ toYaml $rules }}', 'it is a template'],
  ['groups: [', 'not valid YAML'],
  [
    'kind: ConfigMap\ndata:\n  a: |\n    groups:\n    - rules:\n      - alert: Inner\n',
    '`Inner` is outside',
  ],
] as const)('the file %j is named, and the others are still checked', async ([text, reason]) => {
  const list = `kind: List\n# - alert: Old\nitems: [{ spec: ${rules(rule(''))} }]`;
  expect(await messages({ 'DiskFull.md': '', 'a.yml': text, 'b.yml': list })).toEqual([
    expect.stringContaining(reason),
    expect.stringContaining('is missing'),
  ]);
});

test('a check of no alerts does not pass', async () => {
  await expect(messages({ 'a.md': '', 'a.yml': 'global: {}' })).rejects.toThrow('define no alert');
});

test.for([
  ['alert-query: intended', 0],
  ['alert-query:', 1],
  ['alert-link: intended', 1],
] as const)('the comment %j leaves %i findings', async ([comment, left]) => {
  const text = `# runbook ignore check/${comment}\n${rules(rule(`${url}diskfull?a=b`))}`;
  expect(await messages({ 'DiskFull.md': '', 'a.yml': text })).toHaveLength(left);
});
