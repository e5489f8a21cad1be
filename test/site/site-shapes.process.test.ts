// The plugin in sites that do not use Astro's defaults. Each is built, served as plain files, and opened in a browser.
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { selectAll } from 'hast-util-select';
import { type Browser, chromium } from 'playwright';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { lightChromiumPath } from '../../scripts/processes/chromium-path.ts';
import { parseHtml } from './support/html.ts';
import { project } from './support/project.ts';
import { astro } from './support/scratch-site.ts';
import { staticHost } from './support/static-host.ts';

const timeout = 300_000;
const docs = 'src/content/docs';

function writeRunbook(title: string, alerts: string): string {
  return `---
title: ${title}
runbook:
  risk: low
  alerts: [${alerts}]
  parameters:
    QUEUE: { description: The queue., default: orders, label: queue }
---

## Steps

See [the other page](other.md).

\`\`\`bash name=look risk=read-only
echo "$QUEUE is free"
\`\`\`
`;
}

const commonFiles = {
  'package.json':
    '{ "type": "module", "dependencies": { "astro": "*", "@astrojs/starlight": "*" } }',
  'runbook.config.mjs': `export const config = { alerts: ['rules.yml'], site: { folder: '${docs}' } };`,
  'rules.yml': 'groups: [{ rules: [{ alert: QueueStuck, expr: up == 0 }] }]',
  'src/content.config.ts': `import { defineCollection } from 'astro:content';
import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema } from '@astrojs/starlight/schema';
import { runbookSchema } from '../../../starlight/schema.ts';
export const collections = {
  docs: defineCollection({ loader: docsLoader(), schema: docsSchema({ extend: runbookSchema }) }),
};`,
  [`${docs}/index.md`]: '---\ntitle: Home\n---\n\nWelcome.\n',
  [`${docs}/stuck.md`]: writeRunbook('A queue is stuck', 'QueueStuck'),
  [`${docs}/other.md`]: writeRunbook('Another page', ''),
};

interface Shape {
  readonly astro: object;
  readonly starlight?: object;
  readonly plugin?: object;
  readonly files?: Readonly<Record<string, string>>;
}

/** Returns the folder of the built site. */
async function buildSite(name: string, shape: Shape): Promise<string> {
  const root = join(project, '.cache', `site-${name}`);
  const config = `import starlight from '@astrojs/starlight';
import { runbooks } from '../../starlight/index.ts';
const plugins = [runbooks(${JSON.stringify(shape.plugin ?? {})})];
export default {
  site: 'https://docs.example',
  ...${JSON.stringify(shape.astro)},
  integrations: [starlight({ title: 'Docs', ...${JSON.stringify(shape.starlight ?? {})}, plugins })],
};`;
  rmSync(root, { recursive: true, force: true });
  const files = { ...commonFiles, ...shape.files, 'astro.config.mjs': config };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  // Vitest sets these for itself.
  const base = 'base' in shape.astro ? String(shape.astro.base) : '/';
  const env = { BASE_URL: base, MODE: 'production', NODE_ENV: 'production' };
  const built = await astro(root, ['build', '--force'], env);
  expect(built.exitCode, built.all).toBe(0);
  return join(root, 'dist');
}

/** Returns the paths that the content of the pages links to. */
function listLinks(site: string): readonly string[] {
  const links = globSync('**/*.html', { cwd: site }).flatMap((file) =>
    selectAll('main a[href^="/"]', parseHtml(readFileSync(join(site, file), 'utf8'))),
  );
  return [
    ...new Set(links.map(({ properties }) => String(properties['href']).split('#')[0] ?? '')),
  ];
}

let browser: Browser;

beforeAll(async () => {
  browser = await chromium.launch({ executablePath: lightChromiumPath, args: ['--no-sandbox'] });
});

afterAll(() => browser.close());

async function visit(site: string, base = '') {
  const host = await staticHost(site, base);
  const page = await browser.newPage();
  onTestFinished(async () => {
    await page.close();
    host.stop();
  });
  return { page, url: host.url };
}

test('with one file for each page and a base, every link is a file, and an alert’s link fills in its page', {
  timeout,
}, async () => {
  const site = await buildSite('files', {
    astro: { base: '/handbook', build: { format: 'file' }, trailingSlash: 'never' },
    plugin: { search: {}, offline: {}, oneFile: {} },
    files: {
      'rules.yml':
        'groups: [{ rules: [{ alert: QueueStuck, expr: up == 0, annotations: { runbook_url: "https://docs.example/handbook/operations/runbooks/queue-stuck.html" } }] }]',
    },
  });
  const links = listLinks(site);
  expect(links).toContain('/handbook/other.html');
  expect(links.filter((link) => !existsSync(join(site, link.replace('/handbook', ''))))).toEqual(
    [],
  );
  expect(readFileSync(join(site, 'runbooks.html'), 'utf8')).toContain('href="#other">the other');
  const { page, url } = await visit(site, '/handbook');
  await page.goto(`${url}/operations/runbooks/queue-stuck.html?queue=mail`);
  await page.getByText('export QUEUE=mail').waitFor();
  await page.getByRole('region', { name: 'Incident' }).getByText('QueueStuck').waitFor();
});

test('with ClientRouter and a site’s own components, every runbook that a reader opens works', {
  timeout,
  tags: ['full'],
}, async () => {
  const components = {
    Head: './src/Head.astro',
    PageTitle: './src/PageTitle.astro',
    MarkdownContent: './src/MarkdownContent.astro',
  };
  const site = await buildSite('router', {
    astro: { trailingSlash: 'never' },
    starlight: { pagefind: false, components },
    files: {
      'src/Head.astro': `---
import Default from '@astrojs/starlight/components/Head.astro';
import { ClientRouter } from 'astro:transitions';
---
<Default /><ClientRouter />`,
      'src/PageTitle.astro':
        '<h1 id="_top">Our {Astro.locals.starlightRoute.entry.data.title}</h1>',
      // The manual of release 0.4.0 asks for this.
      'src/MarkdownContent.astro': `---
import Runbooks from '../../../starlight/components/MarkdownContent.astro';
---
<Runbooks><slot /></Runbooks>`,
    },
  });
  expect(listLinks(site).filter((link) => link !== '/' && link.endsWith('/'))).toEqual([]);
  const { page, url } = await visit(site);
  await page.goto(`${url}/`);
  for (const title of ['A queue is stuck', 'Another page', 'A queue is stuck']) {
    await page.getByLabel('Main').getByRole('link', { name: title }).click();
    await page.getByRole('heading', { name: `Our ${title}` }).waitFor();
    await page.getByText('Paste what you got').waitFor();
    await page.locator('input[name=QUEUE]').fill('mail');
    await page.getByText('export QUEUE=mail').waitFor();
    expect(await page.locator('.page-tests').count()).toBe(1);
  }
});

test('with the format `preserve`, the plugin’s links are those of Starlight’s sidebar', {
  timeout,
  tags: ['full'],
}, async () => {
  const site = await buildSite('preserve', {
    astro: { build: { format: 'preserve' }, trailingSlash: 'always' },
    plugin: { search: {}, offline: {}, oneFile: {} },
  });
  const home = parseHtml(readFileSync(join(site, 'index.html'), 'utf8'));
  const sidebar = selectAll('nav a', home).map(({ properties }) => properties['href']);
  const links = listLinks(site).filter((link) => /^\/(?:stuck|other)\b(?!\.md)/.test(link));
  expect(links).toHaveLength(2);
  expect(sidebar).toEqual(expect.arrayContaining(links));
});
