// What a writer sees in `npm run dev`, without ever restarting it or reloading the page.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { freePort } from '../../../scripts/processes/free-port.ts';
import { astro, layOutSite, runPage } from '../support/scratch-site.ts';

test('a mistake appears at its line, and a new verdict on its page', { tag: '@full' }, async ({
  page,
  request,
}) => {
  test.setTimeout(600_000);
  page.setDefaultTimeout(120_000);
  const soon = expect.configure({ timeout: 120_000 });
  const root = layOutSite('site-dev');
  const port = await freePort();
  const server = astro(root, ['dev', '--host', '127.0.0.1', '--port', `${port}`]);
  const isListening = () =>
    page.waitForEvent('console', (message) => message.text() === '[vite] connected.');
  try {
    const url = `http://127.0.0.1:${port}/operations/node-care/all-pass/`;
    await soon.poll(() => request.get(url).then((answer) => answer.status(), String)).toBe(200);
    await Promise.all([isListening(), page.goto(url)]);
    const save = (file: string, text: string) =>
      Promise.all([isListening(), writeFileSync(join(root, file), text)]);
    const file = 'content/operations/node-care/all-pass.md';
    const text = readFileSync(join(root, file), 'utf8');
    await soon(page.locator('.verdict')).toContainText('has not been tested');
    await Promise.all([isListening(), runPage(root, file)]);
    await soon(page.locator('#step-start-it')).toContainText('test: passed');
    // Each answer after a save has the verdict of the text that it shows, or it has none and loads itself again.
    const readAnswer = async () => {
      const html = await (await request.get(url, { timeout: 120_000 })).text();
      const verdict = /class="verdict" data-verdict="(.*?)"/.exec(html)?.[1];
      if (verdict === undefined) expect(html).toContain('http-equiv="refresh"');
      else expect(verdict).toBe(html.includes('echo edited') ? 'outdated' : 'passed');
      return verdict;
    };
    // The browser's own reloads would cut across the visit that follows these saves.
    await page.goto('about:blank');
    for (let round = 0; round < 10; round++) {
      const isEdited = round % 2 === 0;
      writeFileSync(
        join(root, file),
        isEdited ? text.replace('echo answering', 'echo edited') : text,
      );
      const deadline = Date.now() + 120_000;
      while ((await readAnswer()) !== (isEdited ? 'outdated' : 'passed'))
        expect(Date.now(), `Save ${round} was never shown`).toBeLessThan(deadline);
    }
    await Promise.all([isListening(), page.goto(url)]);
    await save(file, text.replace('runbook:', 'sidebar: { order: first }\nrunbook:'));
    await soon(page.locator('body')).toContainText('In `sidebar.order` of the front matter');
    await save(
      file,
      text.replace('## Look', '## Look\n\n```bash risk=read-only\nmkfs.ext4 /dev/sdb\n```'),
    );
    await soon(page.locator('body')).toContainText(/all-pass\.md:\d+:.* check\//);
    await save(file, text.replace('risk: medium', 'risk: lo'));
    await soon(page.locator('body')).toContainText(`${file}:5:`);
    await save(file, text.replace('within=', 'witin='));
    await soon(page.locator('body')).toContainText(/all-pass\.md:58:.*witin/);
    await save(file, text.replace('changes nothing', 'is harmless'));
    await soon(page.locator('main')).toContainText('is harmless');
  } finally {
    server.kill();
    await server;
  }
});
