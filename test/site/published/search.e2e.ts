// What an operator types with an alert's text before them: its exact name, a metric, a command.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { siteOptions } from '../../../src/site-options.ts';
import { readPages } from '../../../starlight/postbuild/search.ts';
import { rankPages, readIndex } from '../../../starlight/search/ranking.ts';
import { incidentQueries } from '../support/incident-queries.ts';
import { test } from '../support/reader.ts';
import { searchQueries } from '../support/search-queries.ts';
import { writerQueries, writerTroubles } from '../support/writer-queries.ts';

const title = 'Handle an unplanned node failure';

async function search(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('.pagefind-ui__search-input').fill(words);
}

for (const [words, first] of [
  ['EngramNodeDown', title],
  ['engramnodedown', title],
  [
    '[FIRING:1] EngramNodeDown (production warning) disk full? replication lag, see the dashboard',
    title,
  ],
  ['offline', 'Follow a runbook'],
  ['which ports to open in the firewall', 'A healthy host'],
  ['under_replicated', 'Create the missing copies'],
] as const) {
  test(`a search for ${words} finds “${first}” first`, async ({ page }) => {
    await page.goto('/');
    await search(page, words);
    const results = page.locator('.pagefind-ui__result-title:not(.pagefind-ui__result-nested *)');
    await expect(results.first()).toHaveText(first);
  });
}

for (const words of ['replication/repair', 'node failure']) {
  test(`a search for ${words}, which several runbooks say, finds the one for a failed node among the first five`, async ({
    page,
  }) => {
    await page.goto('/');
    await search(page, words);
    const results = page.locator('.pagefind-ui__result-title:not(.pagefind-ui__result-nested *)');
    await expect(results.filter({ hasText: title })).toHaveCount(1);
    const titles = await results.allTextContents();
    expect(titles.slice(0, 5).map((text) => text.trim())).toContain(title);
  });
}

test('a message leads to the runbooks whose Troubleshooting tables explain it', async ({
  page,
}) => {
  await page.goto('/');
  await search(page, 'did not export');
  const results = page.locator('.pagefind-ui__result-title:not(.pagefind-ui__result-nested *)');
  // The table of the nightly backup has it too.
  // A result has dots in place of its title until it has loaded.
  const readFirstTwo = async () =>
    (await results.allTextContents()).slice(0, 2).map((text) => text.trim());
  await expect.poll(readFirstTwo).toContain('Upgrade a cluster node by node');
});

test('the result of a search by alert name opens the runbook', async ({ page }) => {
  await page.goto('/');
  await search(page, 'EngramNodeDown');
  await page
    .locator('.pagefind-ui__results')
    .getByRole('link', { name: title, exact: true })
    .first()
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
});

/** These come from the disk, because the server closes an idle connection while a test ranks its queries. */
function readSearchFiles() {
  return {
    index: readIndex(readFileSync('dist/pagefind/ranking.json', 'utf8')),
    messages: JSON.parse(readFileSync('dist/pagefind/messages.json', 'utf8')),
  };
}

/** The queries whose right page is not among the first `count` results. */
function listMissed(queries: typeof writerQueries, count: number): readonly string[] {
  const { index, messages } = readSearchFiles();
  const isFound = ([query, ...right]: (typeof queries)[number]): boolean =>
    rankPages(index, query, siteOptions.search, messages)
      .slice(0, count)
      .some(({ url }) => right.includes(url.split('/').findLast((part) => part !== '') ?? ''));
  return queries.filter((query) => !isFound(query)).map(([query]) => query);
}

for (const [kind, queries] of Object.entries({
  type: searchQueries,
  'paste or mistype': incidentQueries,
  'ask when they write a page': writerQueries,
}))
  test(`what people ${kind} leads to the right page`, () => {
    const missed = listMissed(queries, 3);
    expect(missed.length / queries.length, missed.join('\n')).toBeLessThan(0.05);
    const notFirst = listMissed(queries, 1);
    expect(notFirst.length / queries.length, notFirst.join('\n')).toBeLessThan(0.15);
  });

test('a writer who describes a trouble mostly finds its guide among the first three', () => {
  const missed = listMissed(writerTroubles, 3);
  expect(missed.length / writerTroubles.length, missed.join('\n')).toBeLessThan(0.2);
});

test('the terms and scripts of the specification lead to their pages', () => {
  const scripts = readdirSync('scripts').filter((name) => /_.*\.sh$/.test(name));
  const queries: typeof writerQueries = [
    ['decision tree', 'decision-trees'],
    ['top 5 issues', 'index-of-issues'],
    ['MTTR', 'specification'],
    ['acceptance criteria', 'specification'],
    ...scripts.map((name) => [name, 'specification'] as const),
  ];
  expect(scripts.length).toBeGreaterThan(10);
  expect(listMissed(queries, 1)).toEqual([]);
});

test('every page is the first result for its exact title', async () => {
  const { index, messages } = readSearchFiles();
  const pages = await readPages('dist/pagefind/fragment');
  const missed = pages.filter((page) =>
    [page.title, page.title.toLowerCase()].some(
      (query) => rankPages(index, query, siteOptions.search, messages)[0]?.url !== page.url,
    ),
  );
  expect(pages.length).toBeGreaterThan(200);
  expect(missed.map(({ url }) => url)).toEqual([]);
});

test('what is typed before the search box is there is searched for', async ({ page }) => {
  await page.goto('/', { waitUntil: 'commit' });
  await page.waitForFunction(
    () => document.querySelector('button[data-open-modal]:not([disabled])') !== null,
  );
  await page.keyboard.press('Control+k');
  await page.keyboard.type('EngramNodeDown');
  await expect(page.locator('.pagefind-ui__search-input')).toHaveValue('EngramNodeDown');
  await expect(page.locator('.pagefind-ui__result-title').first()).toHaveText(title);
});

test('results can be narrowed by risk and by the verdict of the last run', async ({ page }) => {
  await page.goto('/');
  await search(page, 'node');
  await expect(page.locator('.pagefind-ui__filter-name')).toHaveText(['Last run', 'Risk']);
});

test('the home page opens the search from its own button', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Search by alert name' }).click();
  await expect(page.locator('.pagefind-ui__search-input')).toBeFocused();
});

test('an unknown alert is said to be unknown, and the alert index is named', async ({ page }) => {
  await page.goto('/');
  await search(page, 'ЩЮЩЮ');
  await expect(page.locator('.pagefind-ui__message')).toContainText('Nothing found for ЩЮЩЮ');
  await expect(page.locator('.pagefind-ui__message')).toContainText('alert index');
});
