/** Opens the links of notifications in a browser, on the built site, as the person who gets them would. */

import { chromium } from '@playwright/test';
import { execa } from 'execa';
import { docsPath } from '../../ops/cli/docs.ts';
import { chromiumPath } from '../processes/chromium-path.ts';
import { freePort } from '../processes/free-port.ts';
import { waitUntil } from '../processes/wait-until.ts';

export type Opened = {
  /** Path of the page where the link ended. */
  readonly path: string;
  /** False if the link has labels, the page has fields for labels, and all of these stayed empty. */
  readonly isFilled: boolean;
};

/** The host of the link is replaced by a local server of `dist/`. */
export async function openLink(link: string): Promise<Opened> {
  const port = await freePort();
  const site = `http://127.0.0.1:${port}`;
  const server = execa({ reject: false })('astro', [
    'preview',
    '--host=127.0.0.1',
    `--port=${port}`,
  ]);
  const browser = await chromium.launch({ executablePath: chromiumPath, args: ['--no-sandbox'] });
  try {
    const isUp = (): Promise<boolean> =>
      fetch(`${site}${docsPath}/`).then(
        ({ ok }) => ok,
        () => false,
      );
    await waitUntil(isUp, 60_000, 'the site to be served');
    const page = await browser.newPage();
    const { pathname, search } = new URL(link);
    await page.goto(`${site}${pathname}/${search}`);
    // The address of an alert leads on to its page.
    await page.locator('main h1').waitFor();
    await page.waitForURL((url) => !url.pathname.includes('/operations/runbooks/'));
    const fields = await page.locator('main .values input[data-label]').all();
    const hasValue = async (): Promise<boolean> =>
      (await Promise.all(fields.map((field) => field.inputValue()))).some(Boolean);
    const isFilled =
      search === '' ||
      fields.length === 0 ||
      (await waitUntil(hasValue, 5_000, 'a value').then(
        () => true,
        () => false,
      ));
    return { path: new URL(page.url()).pathname, isFilled };
  } finally {
    await browser.close();
    server.kill();
    await server;
  }
}
