// @module-tag full
// The plugin in a site that existed before it, built with and without it.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { select, selectAll } from 'hast-util-select';
import { beforeAll, expect, test } from 'vitest';
import { runCli } from '../runner/cli/run-cli.ts';
import { checkLinks } from './support/dead-links.ts';
import { disk, docs, guestProject, writeConfig } from './support/guest-project.ts';
import { parseHtml, toHtml } from './support/html.ts';
import { project } from './support/project.ts';
import { astro } from './support/scratch-site.ts';

const root = join(project, '.cache/site-guest');

const volume = disk
  .replace('echo 40 free', `echo '{"free":40}'`)
  .replace('text expect\n<integer> free', 'jq expect\n.free > 0');

const site = {
  'package.json':
    '{ "type": "module", "dependencies": { "astro": "*", "@astrojs/starlight": "*" } }',
  'astro.config.mjs': `import starlight from '@astrojs/starlight';
import { runbooks } from '../../starlight/index.ts';
export default {
  site: 'https://sre.example',
  base: '/handbook',
  integrations: [starlight({
    title: 'Handbook',
    disable404Route: true,
    locales: { root: { label: 'English', lang: 'en' }, de: { label: 'Deutsch' } },
    sidebar: ['status', 'ops/queue', ...['alerts', 'operations', 'runbook-status'].map((label) => ({ label, link: label }))],
    plugins: process.env.WITHOUT ? [] : [runbooks({ record: 'runbook-record.json' })],
  })],
};`,
  'src/content.config.ts': `import { defineCollection } from 'astro:content';
import { docsLoader, i18nLoader } from '@astrojs/starlight/loaders';
import { docsSchema, i18nSchema } from '@astrojs/starlight/schema';
import { runbookSchema } from '../../../starlight/schema.ts';
export const collections = {
  i18n: defineCollection({ loader: i18nLoader(), schema: i18nSchema() }),
  docs: defineCollection({ loader: docsLoader(), schema: docsSchema({ extend: runbookSchema }) }),
};`,
  'src/content/i18n/de.json': JSON.stringify({
    'runbooks.tests.ran.passed': 'Die Seite hat bestanden.',
    'runbooks.alerts.title': 'Alle Alarme',
    'runbooks.output.example': '<Beispiel>',
  }),
  'public/favicon.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>',
  [`${docs}/plans.md`]: '---\ntitle: Plans\ndraft: true\n---\n',
  [`${docs}/ops/volume.md`]: volume,
  [`${docs}/de/ops/volume.md`]: volume.replace('40', '41'),
};

const read = (path: string, build = 'with'): string =>
  readFileSync(join(root, build, 'handbook', path, 'index.html'), 'utf8');

beforeAll(async () => {
  rmSync(root, { recursive: true, force: true });
  for (const [path, text] of Object.entries({
    ...guestProject,
    ...site,
    '.gitignore': 'with\nwithout\n',
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  for (const line of [`run ${docs}`, 'record'])
    expect(await runCli(root, line.split(' '))).toMatchObject({ exitCode: 0 });
  // Only the committed record reaches another checkout.
  rmSync(join(root, '.runbook'), { recursive: true });
  writeFileSync(join(root, docs, 'ops/volume.md'), volume.replace('> 0', '> 10'));
  for (const [folder, env] of Object.entries({ with: {}, without: { WITHOUT: 'yes' } })) {
    // Vitest sets the last three for itself.
    const built = await astro(root, ['build', '--force', '--outDir', `${folder}/handbook`], {
      ...env,
      BASE_URL: '/handbook',
      MODE: 'production',
      NODE_ENV: 'production',
    });
    expect(built.exitCode, built.all).toBe(0);
  }
}, 900_000);

test.for(['', 'status', 'de/status'])('/%s, which is no runbook, stays as it was', (path) => {
  const [after, before] = ['with', 'without'].map((build) => {
    const page = parseHtml(read(path, build).replaceAll(/\.[\w-]{8}\.js/g, '.js'));
    return {
      body: toHtml(select('body', page)?.children ?? [])
        .replaceAll(/>\s+</g, '><')
        .split(/(?=<)/),
      head: selectAll('head > *', page).map(({ tagName }) => tagName),
    };
  });
  expect(after).toEqual(before);
});

test('only the links to other applications leave the site', () => {
  const dead = checkLinks(join(root, 'with')).dead.map((line) => /→ (\S+):/.exec(line)?.[1]);
  expect(new Set(dead)).toEqual(new Set(['/grafana/d/x', '/grafana/d/queue', '/status/']));
});

test('a runbook keeps its punctuation and its first comment', () => {
  expect(read('ops/queue')).toContain('Never use --force');
  const line = select('.is-command .ec-line', parseHtml(read('ops/queue')));
  expect(toHtml(line?.children ?? []).replaceAll(/<.*?>/g, '')).toBe('# /etc/queue.conf');
});

test('only a runbook is published as Markdown, and no draft', () => {
  expect(
    ['plans.md', 'status.md', 'ops/disk.md'].map((file) =>
      existsSync(join(root, 'with/handbook', file)),
    ),
  ).toEqual([false, false, true]);
});

test('lists, alerts and links stay in the language of the reader', () => {
  expect(read('de/alerts')).toMatch(/Alle Alarme.*href="\/handbook\/de\/alert\/queue-long\/"/s);
  expect(read('de/alert/queue-long')).toContain('href="/handbook/de/ops/queue/"');
  expect(read('alert/queue-long')).toContain('href="/handbook/ops/queue/"');
  expect(read('de/ops/queue')).toContain('href="/handbook/de/ops/disk/">the disk');
});

test('a translation has the verdict and the examples of its original, unless its steps differ', () => {
  expect(read('de/ops/queue')).toMatch(/&lt;Beispiel&gt;.*Die Seite hat bestanden/s);
  expect(read('de/ops/volume')).toMatch(
    /differ from the original.*href="\/handbook\/ops\/volume\/"/s,
  );
  expect(read('de/ops/volume')).not.toContain('bestanden');
});

test('a page reports its tests once, and the status page has the same figures', () => {
  expect(read('ops/disk').match(/This page passed its tests on \d+ \w+ \d{4}/g)).toHaveLength(1);
  const [figures] = /1 of 1 test passed, in [^.<]*(?:\.\d+)? m?s/.exec(read('ops/disk')) ?? [];
  expect(read('runbook-status')).toContain(figures);
  const { runs } = JSON.parse(readFileSync(join(root, 'with/handbook/data/runs.json'), 'utf8'));
  expect(runs).toMatchObject([{ pages: { [`${docs}/ops/disk.md`]: { outcome: 'pass' } } }]);
});

test('the build judges a jq filter that was edited after the record', () => {
  expect(read('ops/volume')).toMatch(/This page passed.*It has been edited since/s);
});

test('a dead link of an alert stops the build, also if the config only lists the rule files', async () => {
  const config = {
    alerts: ['dead.yml'],
    site: { folder: docs, locales: ['root', 'de'], move: { '/status/': '/runbook-status/' } },
  };
  writeFileSync(
    join(root, 'runbook.config.mjs'),
    `export const config = ${JSON.stringify(config)};`,
  );
  writeFileSync(
    join(root, 'dead.yml'),
    'groups: [{ rules: [{ alert: QueueLong, annotations: { runbook_url: "https://sre.example/handbook/ops/queues/" } }] }]',
  );
  const { exitCode, all } = await astro(root, ['build']);
  expect(exitCode).toBe(1);
  expect(all).toMatch(
    /dead\.yml:1: .*QueueLong.* its page is at https:\/\/sre\.example\/handbook\//,
  );
});

test('a clash stops the build with advice, and without a stack', async () => {
  writeFileSync(join(root, 'runbook.config.mjs'), writeConfig({ move: {} }));
  const { exitCode, all } = await astro(root, ['build']);
  expect(exitCode).toBe(1);
  expect(all).toMatch(/status\.md: .*move: \{ '\/status\/'/);
  expect(all).not.toMatch(/^\s+at /m);
});
