// The links of alerts under the config of the plugin's guide, which names no address.
import { expect, test } from 'vitest';
import { checkAlerts } from '../../../../runner/authoring/check/alerts.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const host = 'https://sre.example';
const route = `${host}/operations/runbooks`;
const page = (top = '', facts = '') => `---
title: Free up space
${top}
runbook: { risk: low, duration: 1m, prerequisites: [], rollback: None., ${facts} }
---

## Fix
`;
const declared = page('', 'alerts: [DiskFull]');

/** Each link belongs to the alert of its key. */
async function check(links: Record<string, string | undefined>, text = declared, site = {}) {
  const rules = Object.entries(links).map(([alert, url]) => ({
    alert,
    annotations: { runbook_url: url },
  }));
  const folder = await scratchFolder({
    'docs/disk.md': text,
    'docs/index.md': '---\ntitle: Home\n---\n',
    'a.yml': JSON.stringify({ groups: [{ rules }] }),
  });
  const config = { alerts: ['a.yml'], site: { folder: 'docs', ...site } };
  return checkAlerts({ config, folder }, folder).diagnostics;
}

test.for([
  `${route}/disk-full`,
  `${host}/disk/#fix`,
  `${host}/handbook/operations/runbooks/disk-full`,
  undefined,
])('the link %s is accepted', async (link) => {
  expect(await check({ DiskFull: link })).toEqual([]);
});

test.for([`${route}/disk-ful`, `${host}/disks/`, `${host}/disk/#fixes`, `${host}/old/disk/`])(
  'the link %s is an error',
  async (link) => {
    expect(await check({ DiskFull: link })).toMatchObject([
      { code: 'check/alert-link', severity: 'error', file: 'a.yml' },
    ]);
  },
);

test('a key of the query is a warning unless it fills a parameter', async () => {
  const node = 'parameters: { NODE: { description: A node., example: a, label: node } }';
  const text = page('', `alerts: [DiskFull], ${node}`);
  const linkWith = (key) => ({
    DiskFull: `${host}/disk/?${key}={{ $labels.node | urlquery }}#fix`,
  });
  expect(await check(linkWith('node'), text)).toEqual([]);
  expect(await check(linkWith('nodes'), text)).toMatchObject([
    { code: 'check/alert-query', severity: 'warning' },
  ]);
});

test('a new slug makes the link to the old address an error', async () => {
  const links = { DiskSlow: `${host}/disk/` };
  expect(await check(links)).toEqual([]);
  expect(await check(links, page('slug: storage'))).toMatchObject([
    { severity: 'error', message: expect.stringContaining('DiskSlow') },
  ]);
});

test('a link to the route of an alert that has no page is an error', async () => {
  expect(await check({ NodeDown: `${route}/node-down` }, page())).toMatchObject([
    { code: 'check/alert-without-page', severity: 'error' },
  ]);
});

test('a link without the base of the site is an error', async () => {
  expect(
    await check({ DiskFull: `${route}/disk-full` }, declared, { base: '/handbook' }),
  ).toMatchObject([{ severity: 'error', hint: expect.stringContaining('/handbook/operations/') }]);
});

test('links to another site, and to what the site has besides pages, are accepted', async () => {
  const others = { A: 'https://wiki.example/a', B: 'https://wiki.example/', C: `${host}/status/` };
  expect(await check({ DiskFull: `${route}/disk-full`, ...others })).toEqual([]);
});

test('while no link leads to the site, one that may be meant for it is a warning', async () => {
  expect(await check({ DiskSlow: `${host}/disks/` }, page())).toMatchObject([
    { severity: 'warning' },
  ]);
});

test('a suggested link encodes its labels', async () => {
  const team = 'parameters: { TEAM: { description: A team., example: a, label: team } }';
  const [found] = await check({ DiskFull: `${host}/x` }, page('', `alerts: [DiskFull], ${team}`));
  expect(found?.hint).toBe(`its page is at ${route}/disk-full/?team={{ $labels.team | urlquery }}`);
});

test('a suggested link has a label once, even if two parameters take it', async () => {
  const team = '{ description: A team., example: a, label: team }';
  const facts = `alerts: [DiskFull], parameters: { TEAM: ${team}, OWNER: ${team} }`;
  const [found] = await check({ DiskFull: `${host}/x` }, page('', facts));
  expect(found?.hint).toBe(`its page is at ${route}/disk-full/?team={{ $labels.team | urlquery }}`);
});
