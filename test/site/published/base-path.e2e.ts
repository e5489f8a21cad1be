// The whole site below a base path, as on a project's GitHub Pages.
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { withLinks } from '../../../scripts/monitoring/links.ts';
import { checkLinks } from '../support/dead-links.ts';
import { project, shippedRules } from '../support/project.ts';
import { astro } from '../support/scratch-site.ts';
import { staticHost } from '../support/static-host.ts';

test.use({ serviceWorkers: 'allow' });

test('below a base path, every link of an alert works, and so do the search and the saved copy', {
  tag: '@full',
}, async ({ page }) => {
  test.setTimeout(900_000);
  const [top, base] = [join(project, '.cache/site-below'), '/team/runbooks'];
  const host = await staticHost(top + base, base);
  try {
    const built = await astro(project, ['build', '--force', '--outDir', top + base], {
      SITE_URL: host.url,
    });
    expect(built.exitCode, built.all).toBe(0);
    expect(checkLinks(top).dead).toEqual([]);
    for (const { name, runbookUrl = '' } of shippedRules()) {
      await page.goto(withLinks(runbookUrl, host.url).replaceAll(/\{\{.*?\}\}/g, 'db-7'));
      await expect(page.locator('.alert-name')).toHaveText([name]);
    }
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
    expect(host.missing).toEqual([]);
    host.fail('resets');
    await page.goto(`${host.url}/`);
    await page.keyboard.press('Control+k');
    await page.locator('.pagefind-ui__search-input').fill('no space left on device');
    await page.locator('.pagefind-ui__result-link').first().click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Free up a full disk');
    await expect(page.locator('.offline')).toBeVisible();
  } finally {
    host.stop();
  }
});
