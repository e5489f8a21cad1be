// Each published runbook, opened once: what it costs, what it shows, what its buttons copy, and how it fits on a phone.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, type Page, type Response } from '@playwright/test';
import { allSteps, isQuestion } from '../../../runner/index.ts';
import { project, publishedRunbooks } from '../support/project.ts';
import { test } from '../support/reader.ts';

const runbooks = publishedRunbooks();
/** Pages that are no runbook and are read in an incident all the same. */
const others = [
  '/',
  '/alerts/',
  '/operations/',
  '/status/',
  '/operations/capacity-planning/calculator/',
  '/guides/runbook-format/',
];

/** Compressed bytes by kind of file, and requests, up to the load event: a runbook must open on a phone in a cellar. */
const limits = { document: 36_000, stylesheet: 24_000, script: 12_000, requests: 16 };

for (const [index, { runbook, url }] of runbooks.entries()) {
  const steps = allSteps(runbook).flatMap((step) => (step.undo ? [step, step.undo] : step));

  test(`${url} is light, shows and copies every step as it runs, and fits on a phone`, {
    // They are all made by the same components.
    tag: index % 6 === 0 ? [] : '@full',
  }, async ({ page, baseURL, request }) => {
    await openLight(page, url, `${baseURL}/`);
    await expect(page.getByText('Continue an incident')).toBeVisible();

    await test.step('every step is shown in order', async () => {
      const shown = await page.locator('.step').evaluateAll((groups) => groups.map(({ id }) => id));
      expect(shown).toEqual(steps.map(({ id }) => `step-${id}`));
    });

    await test.step('its button copies exactly the command that runs, with the defaults that it needs', async () => {
      const copied = await page
        .locator('.step .is-command .copy button')
        .evaluateAll((buttons) => buttons.map((button) => button.getAttribute('data-code')));
      const assignments = await page
        .locator('.step')
        .evaluateAll((groups) =>
          groups.map((group) =>
            [...group.querySelectorAll('.value-line')].map((line) => line.textContent),
          ),
        );
      const lacking = await page
        .locator('.lacks-value')
        .evaluateAll((groups) => groups.map(({ id }) => id));
      const shown = steps.map(({ id, code, language }, at) => {
        if (language === 'text') return expect.stringContaining(code.split('$')[0] ?? '');
        if (lacking.includes(`step-${id}`))
          return expect.stringMatching(/^echo 'Nothing was run[\w .,]+' >&2; false$/);
        return [...(assignments[at] ?? []), code].join('\n');
      });
      // The renderer writes line ends as DEL, which its script turns back.
      expect(copied.map((code) => code?.replaceAll('\u007f', '\n'))).toEqual(shown);
      const defaults = (runbook.runbook?.parameters ?? []).filter(
        (each) => each.default !== undefined,
      );
      for (const [at, { code, language }] of steps.entries()) {
        if (language === 'text') continue;
        const used = defaults.filter(({ name }) => new RegExp(`[$][{]?${name}\\b`).test(code));
        expect(assignments[at]?.flatMap((line) => /(\w+)=/.exec(line)?.[1] ?? []).sort()).toEqual(
          used.map(({ name }) => name).sort(),
        );
      }
      const first = steps[0];
      if (first === undefined || isQuestion(first)) return;
      await page.locator(`#step-${first.id} .is-command .copy button`).click();
      expect(await page.evaluate(() => navigator.clipboard.readText())).toEqual(shown[0]);
    });

    await test.step('an expected output stands under every step that has one, without a button', async () => {
      // A question has no output.
      const expected = steps.filter(
        (step) => !isQuestion(step) && step.expectations.some(({ kind }) => kind !== 'exit-code'),
      );
      const shown = await page
        .locator('.step:has(.is-expectation)')
        .evaluateAll((groups) => groups.map(({ id }) => id));
      expect(shown).toEqual(expected.map(({ id }) => `step-${id}`));
      const blocks = expected.flatMap((step) =>
        step.expectations.filter((each) => 'stream' in each),
      );
      await expect(page.locator('.is-expectation')).toHaveCount(blocks.length);
      await expect(page.locator('.is-expectation button')).toHaveCount(0);
    });

    await test.step('it can be fetched as its Markdown file', async () => {
      const link = page.getByRole('link', { name: 'This page as Markdown' });
      const response = await request.get((await link.getAttribute('href')) ?? '');
      expect(await response.text()).toBe(readFileSync(join(project, runbook.file), 'utf8'));
    });

    await expectFitsOnPhone(page);
  });
}

for (const path of others) {
  test(`${path} is light and fits on a phone`, async ({ page, baseURL }) => {
    await openLight(page, path, `${baseURL}/`);
    await expectFitsOnPhone(page);
  });
}

test('at least one runbook with steps is published', () => {
  expect(
    runbooks.filter(({ runbook }) => runbook.sections.some(({ steps }) => steps.length > 0)).length,
  ).toBeGreaterThan(0);
});

test('fixtures and scenarios are not published', async ({ request }) => {
  for (const path of [
    '/_fixtures/cluster/',
    '/_fixtures/cluster.md',
    '/fixtures/cluster/',
    '/_scenarios/node-down/frozen/',
  ]) {
    expect((await request.get(path)).status(), path).toBe(404);
  }
});

async function openLight(page: Page, path: string, own: string): Promise<void> {
  // The page of the test before may still be loading something.
  await page.goto('about:blank');
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  // As on the first visit: what is in the cache has no weight.
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Network.setCacheDisabled', { cacheDisabled: true });
  await page.goto(path, { waitUntil: 'load' });
  const weights = await weigh(responses.filter((response) => !isLate(response)));
  await devTools.detach();
  await page.locator('.pagefind-ui__search-input').waitFor({ state: 'attached' });
  const elsewhere = responses
    .map((response) => response.url())
    .filter((url) => !url.startsWith(own));
  expect(elsewhere, 'asks only its own host').toEqual([]);
  expect(weights.document).toBeGreaterThan(0);
  for (const kind of ['document', 'stylesheet', 'script', 'requests'] as const) {
    expect(
      weights[kind],
      `${kind} of ${responses.map((each) => each.url()).join(' ')}`,
    ).toBeLessThanOrEqual(limits[kind]);
  }
}

/** The search box comes when the browser is idle, and the incident after the load event: incident.e2e.ts weighs that. */
function isLate(response: Response): boolean {
  return /\/(?:_astro\/(?:ui-core|start|following)\.|pagefind\/|_runbooks\/)/.test(response.url());
}

async function weigh(responses: readonly Response[]): Promise<typeof limits> {
  const weights = { document: 0, stylesheet: 0, script: 0, requests: responses.length };
  for (const response of responses) {
    const kind = response.request().resourceType();
    if (kind !== 'document' && kind !== 'stylesheet' && kind !== 'script') continue;
    weights[kind] += gzipSync(await response.body()).length;
  }
  return weights;
}

async function expectFitsOnPhone(page: Page): Promise<void> {
  await page.setViewportSize({ width: 390, height: 844 });
  const [content, window] = await page.evaluate(() => [
    document.documentElement.scrollWidth,
    innerWidth,
  ]);
  expect(content, 'does not scroll sideways on a phone').toBe(window);
}
