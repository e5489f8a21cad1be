// What writers get from `astro dev`: mistakes in the browser, and new verdicts without a restart.

import { globSync, readFileSync } from 'node:fs';
import { dirname, join, matchesGlob, relative, resolve } from 'node:path';
import type { HookParameters } from 'astro';
import {
  allSteps,
  checkRunbook,
  createOutputFolder,
  findRepository,
  formatDiagnostic,
  localRecordFolder,
  pagePath,
  parseRunbook,
  SiteLinks,
  toDiagnostics,
} from '../../runner/index.ts';
import { drillsPath } from '../data/drills.ts';
import { behindEvent } from '../data/loaded-text.ts';
import type { Project } from '../project.ts';
import { escapeHtml } from '../text/html.ts';
import { type CollectionSchema, checkFrontMatter } from './front-matter.ts';
import type { ResultsReader } from './results-reader.ts';
import { recordModule, settingsModule } from './virtual-modules.ts';

type Server = HookParameters<'astro:server:setup'>['server'];

interface RunnableEnvironment {
  readonly runner: {
    import(file: string): Promise<{ collections: { docs?: { schema?: CollectionSchema } } }>;
  };
}

/** Astro only logs a page that it cannot read, and serves its last good version: https://github.com/withastro/astro/issues/18054 */
export function showMistakes(server: Server, project: Project): void {
  server.middlewares.use(async (request, response, next) => {
    if (!request.headers.accept?.includes('text/html')) return next();
    let mistakes: string;
    try {
      mistakes = await findMistakes(request.originalUrl ?? '', server, project);
    } catch (error) {
      return next(error);
    }
    if (mistakes === '') return next();
    response.writeHead(500, { 'content-type': 'text/html; charset=utf-8' });
    response.end(`<!doctype html><html lang="en"><meta name="color-scheme" content="light dark"><title>This page has a mistake</title>
<script type="module" src="/@vite/client"></script>
<body style="font-family: system-ui; margin: 2rem"><h1>This page has a mistake</h1>
<pre style="font-size: 1rem; white-space: pre-wrap">${escapeHtml(mistakes)}</pre><p>The page reloads when you save the file.</p>`);
  });
}

/** Returns the mistakes of the page at `url`, as text. */
async function findMistakes(url: string, server: Server, project: Project): Promise<string> {
  const { root, folder, base } = project;
  const path = url.replace(/\/?(?:\?.*)?$/, '/');
  const file = globSync('**/*.{md,mdx}', { cwd: folder })
    .map((name) => join(folder, name))
    .find((each) => encodeURI(base + pagePath(folder, each, readFileSync(each, 'utf8'))) === path);
  if (file === undefined) return '';
  const schema = await loadSchema(server, project);
  return [
    ...(await checkFrontMatter(relative(root, file), readFileSync(file, 'utf8'), schema)),
    file.endsWith('.md') ? mistakesIn(file, project) : '',
  ]
    .filter(Boolean)
    .join('\n\n');
}

async function loadSchema(server: Server, { srcFolder }: Project): Promise<CollectionSchema> {
  const [config] = globSync(['content.config.*', 'content/config.*'], { cwd: srcFolder });
  if (config === undefined) return undefined;
  // Astro reads the config here too. `ssrLoadModule` would make the pages' own runner miss later changes of the content.
  const { runner } = server.environments['astro'] as unknown as RunnableEnvironment;
  const { collections } = await runner.import(join(srcFolder, config));
  return collections.docs?.schema;
}

export function mistakesIn(
  file: string,
  { root, rules, layout, clients }: Pick<Project, 'root' | 'rules' | 'layout' | 'clients'>,
): string {
  const bytes = readFileSync(file);
  const { runbook, diagnostics } = parseRunbook({ path: relative(root, file), text: bytes });
  // Only those of rows, which a run would follow. Others may lead to routes that the config does not list.
  const rows = allSteps(runbook).flatMap(({ decision }) => decision?.rows ?? []);
  const deadRows = new SiteLinks(layout)
    .check(file, bytes.toString(), true)
    .filter(({ span }) => rows.some((row) => row.span.line === span.line));
  return [
    ...diagnostics,
    ...checkRunbook(runbook, bytes.toString(), { rules, clients }),
    ...toDiagnostics(deadRows, runbook.file, rules),
  ]
    .filter(({ severity }) => severity === 'error')
    .map((diagnostic) => formatDiagnostic(diagnostic, bytes.toString(), { color: false }))
    .join('\n\n');
}

/** An editor or git often writes several files at once. */
const settleMs = 200;

/** The module that reads the site's data imports these, so it is evaluated again with them. */
const dataModules = [settingsModule, recordModule];

/** Astro's module with the entries of all collections. */
const contentModule = '\0astro:data-layer-content';

export function reloadOnChanges(
  server: Server,
  { root, folder, alerts, configFolder }: Project,
  results: ResultsReader,
): void {
  const localRecord = resolve(configFolder, localRecordFolder);
  const drills = resolve(root, drillsPath);
  const watched = [localRecord, dirname(drills)];
  // The watcher would miss the first file of a new folder.
  for (const each of watched) createOutputFolder(each);
  // The inputs of the tests may be anywhere in the repository, of which the site is only one folder.
  server.watcher.add([...watched, findRepository(configFolder) ?? configFolder]);
  const shown = [
    drills,
    join(folder, '**/*.md'),
    ...alerts.map((pattern) => resolve(configFolder, pattern)),
  ];
  const environments = Object.values(server.environments);
  const reload = (): void => {
    results.forgetShown();
    forgetModules(server, dataModules);
    for (const { hot } of environments) hot.send({ type: 'full-reload' });
  };
  const reloadIfJudgedAnew = async (): Promise<void> => {
    if (server.ws.clients.size > 0 && (await results.haveChanged())) reload();
  };
  // A tab that is still loading hears of no edit, so it is checked when it begins to listen.
  server.ws.on('vite:client:connect', reloadIfJudgedAnew);
  let timer: NodeJS.Timeout | undefined;
  server.watcher.on('all', (_, file) => {
    // Astro writes there whenever it has loaded a page.
    if (file.startsWith(join(root, '.astro'))) return;
    results.forget();
    forgetModules(server, dataModules);
    if (shown.some((pattern) => matchesGlob(file, pattern))) return reload();
    clearTimeout(timer);
    timer = setTimeout(reloadIfJudgedAnew, settleMs).unref();
  });
  // Vite keeps the earlier pages if it was loading them while Astro stored an edit. A reload alone would run them again.
  for (const { hot, name } of environments)
    if (name !== 'client')
      hot.on(behindEvent, () => {
        forgetModules(server, [contentModule]);
        hot.send({ type: 'full-reload' });
      });
}

function forgetModules(server: Server, ids: readonly string[]): void {
  for (const { moduleGraph } of Object.values(server.environments))
    for (const id of ids) {
      const module = moduleGraph.getModuleById(id);
      if (module !== undefined) moduleGraph.invalidateModule(module);
    }
}
