// What writers get from `astro dev`: mistakes in the browser, and new verdicts without a restart.

import { globSync, readFileSync } from 'node:fs';
import { dirname, join, matchesGlob, relative, resolve } from 'node:path';
import type { HookParameters } from 'astro';
import {
  allSteps,
  checkRunbook,
  createOutputFolder,
  findOriginal,
  formatDiagnostic,
  pagePath,
  parseRunbook,
  SiteLinks,
  toDiagnostics,
} from '../../runner/index.ts';
import { drillsPath } from '../data/drills.ts';
import { reportPath, reportPattern } from '../data/last-report.ts';
import type { Project } from '../project.ts';
import { escapeHtml } from '../text/html.ts';
import { recordModule, settingsModule } from './virtual-modules.ts';

type Server = HookParameters<'astro:server:setup'>['server'];

/** Astro only logs a page that it cannot read, and serves its last good version: https://github.com/withastro/astro/issues/18054 */
export function showMistakes(server: Server, project: Project): void {
  const { folder, base } = project;
  server.middlewares.use((request, response, next) => {
    if (!request.headers.accept?.includes('text/html')) return next();
    const path = (request.originalUrl ?? '').replace(/\/?(?:\?.*)?$/, '/');
    const file = globSync('**/*.md', { cwd: folder })
      .map((name) => join(folder, name))
      .find(
        (each) => encodeURI(base + pagePath(folder, each, readFileSync(each, 'utf8'))) === path,
      );
    const mistakes = file === undefined ? '' : mistakesIn(file, project);
    if (mistakes === '') return next();
    response.writeHead(500, { 'content-type': 'text/html; charset=utf-8' });
    response.end(`<!doctype html><html lang="en"><meta name="color-scheme" content="light dark"><title>This page has a mistake</title>
<script type="module" src="/@vite/client"></script>
<body style="font-family: system-ui; margin: 2rem"><h1>This page has a mistake</h1>
<pre style="font-size: 1rem; white-space: pre-wrap">${escapeHtml(mistakes)}</pre><p>The page reloads when you save the file.</p>`);
  });
}

export function mistakesIn(
  file: string,
  { root, rules, layout }: Pick<Project, 'root' | 'rules' | 'layout'>,
): string {
  const bytes = readFileSync(file);
  const { runbook, diagnostics } = parseRunbook({ path: relative(root, file), text: bytes });
  const options = { rules, ...(findOriginal(layout, file) && { template: [] }) };
  // Only those of rows, which a run would follow. Others may lead to routes that the config does not list.
  const rows = allSteps(runbook).flatMap(({ decision }) => decision?.rows ?? []);
  const deadRows = new SiteLinks(layout)
    .check(file, bytes.toString(), true)
    .filter(({ span }) => rows.some((row) => row.span.line === span.line));
  return [
    ...diagnostics,
    ...checkRunbook(runbook, bytes.toString(), options),
    ...toDiagnostics(deadRows, runbook.file, rules),
  ]
    .filter(({ severity }) => severity === 'error')
    .map((diagnostic) => formatDiagnostic(diagnostic, bytes.toString(), { color: false }))
    .join('\n\n');
}

export function reloadOnChanges(
  server: Server,
  { root, folder, alerts, configFolder }: Project,
): void {
  const results = [process.env['RUNBOOK_REPORT'] ?? reportPath, drillsPath].map((path) =>
    resolve(root, path),
  );
  // The watcher would miss the first file of a new folder.
  for (const file of results) createOutputFolder(dirname(file));
  server.watcher.add(results.map((file) => dirname(file)));
  server.watcher.on('all', (_, file) => {
    const isData =
      results.includes(file) ||
      matchesGlob(file, resolve(root, reportPattern)) ||
      alerts.some((pattern) => matchesGlob(file, resolve(configFolder, pattern)));
    if (isData) reloadData(server);
    else if (file.startsWith(folder) && file.endsWith('.md'))
      server.ws.send({ type: 'full-reload' });
  });
}

/** The module that reads the data imports the settings and the record, so it is evaluated again. */
function reloadData(server: Server): void {
  for (const { moduleGraph, hot } of Object.values(server.environments)) {
    for (const id of [settingsModule, recordModule]) {
      const module = moduleGraph.getModuleById(id);
      if (module !== undefined) moduleGraph.invalidateModule(module);
    }
    hot.send({ type: 'full-reload' });
  }
}
