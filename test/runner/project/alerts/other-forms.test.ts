// Links in rule files and sites that are not laid out like ours.
import { expect, test } from 'vitest';
import { checkAlerts } from '../../../../runner/authoring/check/alerts.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const url = 'https://sre.example/';
const linkTo = (path: string) => ({ annotations: { runbook_url: url + path } });
const groups = (...rules: object[]) => ({ groups: [{ rules }] });

async function check(rules: object, pages: Record<string, string> = { 'disk-full.md': '' }) {
  const folder = await scratchFolder({ ...pages, 'a.yml': JSON.stringify(rules) });
  const alerts = { rules: ['a.yml'], folder: '.', url, generator: 'none' } as const;
  return checkAlerts({ config: { alerts }, folder }, folder).diagnostics;
}

const both = (disk: string, node: string, other = 'NodeDown') =>
  groups({ alert: 'DiskFull', ...linkTo(disk) }, { alert: other, ...linkTo(node) });

test.for([
  ['## Alert: DiskFull\n## Alert: NodeDown', 'alert-diskfull', 'alert-nodedown'],
  ['## 1. Disk full (page)\n## 2. Node down', '1-disk-full-page', '2-node-down'],
  ['## DiskFull\n## `NodeDown` fires', 'diskfull', 'nodedown-fires'],
  ['# DiskFull and NodeDown\n## DiskFull\n## NodeDown', 'diskfull', 'nodedown'],
  ['## DiskFull\n### Fix\n## NodeDown\n### Fix', 'fix', 'fix-1'],
  ['<a id="d"></a>\n\n## DiskFull\n\n<a id="n"></a>\n\n## NodeDown', 'd', 'n'],
  ['## Disk full!\n## Disk full soon: act', 'disk-full', 'disk-full-soon-act', 'DiskFullSoon'],
])(
  "a link to another alert's section of %j is reported",
  async ([text = '', own, wrong, other]) => {
    const follow = (anchor = '') =>
      check(both(`all.md#${anchor}`, `all.md#${wrong}`, other), { 'all.md': text });
    expect(await follow(own)).toEqual([]);
    expect(await follow(wrong)).toMatchObject([
      { code: 'check/alert-link', hint: expect.stringMatching(/all\.md#.*disk/) },
    ]);
  },
);

test("a link to another alert's page is reported if the titles have more than the names", async () => {
  const pages = { 'a.md': '# Alert: DiskFull', 'b.md': '# Alert: NodeDown' };
  expect(await check(both('a.md', 'b.md'), pages)).toEqual([]);
  expect(await check(both('b.md', 'b.md'), pages)).toHaveLength(1);
});

test.for([
  ['## DiskFull and NodeDown\n## More on DiskFull', 'all.md#diskfull-and-nodedown'],
  ['## Alert: NodeDown', 'all.md#alert-nodedown'],
])('two alerts may share a section of %j', async ([text = '', link = '']) => {
  const pages = { 'all.md': text, 'news.md': '## Why DiskFull fired in May' };
  expect(await check(both(link, link), pages)).toEqual([]);
});

const prometheus = { alert: 'DiskFull', ...linkTo('disk-full.md') };
const grafana = { title: 'Slow queries', condition: 'A', data: [] };

test.for<[string, (link: object) => object]>([
  ['a provisioning file', (link) => groups({ ...grafana, ...link })],
  ['the ruler API', (link) => groups({ grafana_alert: grafana, ...link })],
  ['the operator', (link) => ({ spec: { rules: [{ ...grafana, ...link }] } })],
])('a dead link in a Grafana rule of %s is reported', async ([, write]) => {
  const follow = (link: object) => check({ items: [groups(prometheus), write(link)] });
  expect(await follow(linkTo('gone.md'))).toHaveLength(1);
  expect(await follow(linkTo('disk-full.md'))).toEqual([]);
  expect(await follow({})).toEqual([]);
});

test.for(['runbook', 'runbookURL', 'runbook-link', 'playbook'])(
  'the annotation `%s` is followed, and named',
  async (key) => {
    const follow = (path: string) =>
      check(groups({ alert: 'DiskFull', annotations: { [key]: url + path } }));
    expect(await follow('disk-full.md')).toEqual([]);
    expect((await follow('gone.md'))[0]?.message).toContain(`The \`${key}\` of`);
  },
);

test.for(['annotations', 'labels'])('a link elsewhere in the %s is named', async (part) => {
  const [found] = await check(
    groups({ alert: 'DiskFull', [part]: { wiki: `${url}disk-full.md` } }),
  );
  expect(found?.message).toContain(`\`${part}.wiki\``);
});
