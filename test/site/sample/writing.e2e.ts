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
    const readPage = async () => (await request.get(url, { timeout: 120_000 })).text();
    // Each answer after a save has the verdict of the text that it shows, or it has none and loads itself again.
    const readAnswer = async () => {
      const html = await readPage();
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
    // Astro stores an edit half a second after the save. These requests begin to load its earlier store around then.
    for (let pauseMs = 550; pauseMs <= 700; pauseMs += 25) {
      const store = join(root, '.astro/data-store.json');
      writeFileSync(join(root, file), text.replace('changes nothing', `is draft ${pauseMs}`));
      await soon.poll(() => readFileSync(store, 'utf8')).toContain(`is draft ${pauseMs}`);
      writeFileSync(join(root, file), text.replace('changes nothing', `is final ${pauseMs}`));
      await page.waitForTimeout(pauseMs);
      await soon.poll(readPage).toContain(`is final ${pauseMs}`);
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

test('an open tab has the answer of `judge` after each kind of edit', { tag: '@full' }, async ({
  page,
  request,
}) => {
  test.setTimeout(900_000);
  const soon = expect.configure({ timeout: 180_000 });
  const file = 'content/operations/node-care/greet.md';
  const fixture = 'content/_fixtures/greeting.md';
  const step = (code: string) =>
    `\`\`\`bash risk=read-only\n${code}\n\`\`\`\n\n\`\`\`text expect\nhello\n\`\`\`\n`;
  const shared = step('sh .tools/greet.sh');
  const root = layOutSite('site-dev-edits', {
    [file]: `---\ntitle: Greet\nrunbook: { fixture: greeting }\n---\n\n## Steps\n\n<!-- shared: ../../_shared/greet.md -->\n\n${shared}\n<!-- /shared -->\n`,
    [fixture]: `---\ntitle: Greeting\nfixture: {}\n---\n\n## Setup\n\n${step('echo hello')}`,
    'content/_shared/greet.md': shared,
    '.tools/greet.sh': 'echo hello\n',
    'settings.mjs': "export const env = { MODE: 'quick' };\n",
  });
  const edit = (name: string, from: string, to: string) =>
    writeFileSync(join(root, name), readFileSync(join(root, name), 'utf8').replace(from, to));
  const config = 'runbook.config.mjs';
  edit(
    config,
    'export const config = {',
    "import { env } from './settings.mjs';\nexport const config = { env, inputs: { files: ['.tools'] },",
  );
  const ran = await runPage(root, file);
  expect(ran.exitCode, ran.all).toBe(0);
  const port = await freePort();
  const server = astro(root, ['dev', '--host', '127.0.0.1', '--port', `${port}`]);
  try {
    const url = `http://127.0.0.1:${port}/operations/node-care/greet/`;
    await soon
      .poll(() => request.get(url, { timeout: 0 }).then((answer) => answer.status(), String))
      .toBe(200);
    await page.goto(url, { timeout: 180_000 });
    const verdict = page.locator('.verdict');
    const unchanged = /passed its tests.*of the runner\. In the last runs/;
    const otherSettings = /passed its tests.*changes to the settings/;
    const edits = [
      ['.tools/greet.sh', 'echo', 'echo -n', /passed its tests.*Programs have changed since/],
      [fixture, 'echo', 'echo -n', /last tested.*changes to the setup/],
      ['content/_shared/greet.md', 'sh .', 'bash .', /last tested.*changes to its steps/],
      ['settings.mjs', 'quick', 'slow', otherSettings],
    ] as const;
    for (const [name, from, to, words] of edits) {
      edit(name, from, to);
      await soon(verdict, name).toContainText(words);
      edit(name, to, from);
      await soon(verdict, name).toContainText(unchanged);
    }
    // This edit comes when the tab has its page, but does not listen to the server yet. Another tab is served meanwhile.
    const saveDuringLoad = async (route) => {
      edit('settings.mjs', 'quick', 'slow');
      await soon.poll(async () => (await request.get(url)).text()).toMatch(otherSettings);
      await expect(verdict).toContainText(unchanged);
      await route.continue();
    };
    await page.waitForLoadState('networkidle', { timeout: 180_000 });
    await page.route('**/@vite/client', saveDuringLoad, { times: 1 });
    await page.reload({ timeout: 180_000 });
    await soon(verdict, 'an edit during the load').toContainText(otherSettings);
    edit('settings.mjs', 'slow', 'quick');
    await soon(verdict).toContainText(unchanged);
    // An edit of the config restarts Astro, which cuts off a tab that is still loading.
    const restarts = [
      ['{ env,', "{ env, passEnv: ['X'],", otherSettings],
      ["{ env, passEnv: ['X'],", '{ env,', unchanged],
    ] as const;
    for (const [from, to, words] of restarts) {
      await page.waitForLoadState('networkidle', { timeout: 180_000 });
      edit(config, from, to);
      await soon(verdict, config).toContainText(words);
    }
  } finally {
    server.kill();
    await server;
  }
});
