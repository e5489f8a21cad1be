// What an operator types with an alert's text before them: its exact name, a metric, a command.

import { expect, type Page } from '@playwright/test';
import { siteOptions } from '../../../src/site-options.ts';
import { readPages } from '../../../starlight/postbuild/search.ts';
import { rankPages, readIndex } from '../../../starlight/search/ranking.ts';
import { incidentQueries } from '../support/incident-queries.ts';
import { test } from '../support/reader.ts';
import { searchQueries } from '../support/search-queries.ts';
import { writerQueries } from '../support/writer-queries.ts';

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

for (const [kind, queries] of Object.entries({
  type: searchQueries,
  'paste or mistype': incidentQueries,
  'ask when they write a page': writerQueries,
}))
  test(`what people ${kind} leads to the right page`, async ({ baseURL }) => {
    const index = readIndex(await (await fetch(`${baseURL}/pagefind/ranking.json`)).text());
    const messages = await (await fetch(`${baseURL}/pagefind/messages.json`)).json();
    const places = queries.map(([query, ...right]) => ({
      query,
      place: rankPages(index, query, siteOptions.search, messages).findIndex(({ url }) =>
        right.includes(url.split('/').findLast((part) => part !== '') ?? ''),
      ),
    }));
    const isAmong = (first: number) => places.filter(({ place }) => place >= 0 && place < first);
    const missed = places.filter((found) => !isAmong(3).includes(found)).map(({ query }) => query);
    expect(isAmong(3).length / places.length, missed.join('\n')).toBeGreaterThan(0.95);
    expect(isAmong(1).length / places.length).toBeGreaterThan(0.85);
  });

test('every page is the first result for its exact title', async ({ baseURL }) => {
  const index = readIndex(await (await fetch(`${baseURL}/pagefind/ranking.json`)).text());
  const messages = await (await fetch(`${baseURL}/pagefind/messages.json`)).json();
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
