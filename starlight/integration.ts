// The part of the plugin that needs Astro's own hooks: routes, Vite plugins, and the steps after the build.

import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { addLocale, configPaths, findRoute, type PluginRoute } from '../runner/index.ts';
import type { Options } from './options.ts';
import { ownFile } from './own-file.ts';
import { finishSite } from './postbuild/finish.ts';
import { reloadOnChanges, showMistakes } from './vite/dev-server.ts';
import { ResultsReader } from './vite/results-reader.ts';
import { type Site, virtualModules } from './vite/virtual-modules.ts';
import { wrapComponents } from './vite/wrap-components.ts';

/** Files in routes/, named as for Astro's router, that have no address of their own to move. */
const routes = ['[...moved].astro', '[...slug].md.ts', '_runbooks/library.json.ts'];

/** Those that `site.move` can move. The pages among them exist in each language. */
const movable: Readonly<Record<PluginRoute, string>> = {
  '/alerts/': 'alerts.astro',
  '/alerts.json': 'alerts.json.ts',
  '/badges/': 'badges/[...page].svg.ts',
  '/llms.txt': 'llms.txt.ts',
  '/operations/': 'operations/index.astro',
  '/operations/runbooks/': 'operations/runbooks/[slug].astro',
  '/runs.json': 'runs.json.ts',
  '/status/': 'status.astro',
};

function placeRoutes({
  layout,
  hasLlmsTxt,
}: Site): readonly { pattern: string; entrypoint: string }[] {
  return Object.entries(movable).flatMap(([route, file]) => {
    const parameter = /\[.*(?=\.\w+$)/.exec(file)?.[0] ?? '';
    const path = (findRoute(layout, route as PluginRoute) + parameter).replace(/\/$/, '');
    if (path === '/llms.txt' && hasLlmsTxt) return [];
    const locales = new Set(['', ...(file.endsWith('.astro') ? layout.locales : [])]);
    return [...locales].map((locale) => ({
      pattern: addLocale(locale, path),
      entrypoint: ownFile(`routes/${file}`),
    }));
  });
}

export function runbooksIntegration(options: Options, site: Site): AstroIntegration {
  const results = new ResultsReader({ ...site, record: options.record });
  return {
    name: 'starlight-runbooks',
    hooks: {
      'astro:config:setup': ({ command, addWatchFile, injectRoute, updateConfig }) => {
        // Astro starts anew when one of these changes, because the config also says how pages are shown.
        for (const file of configPaths(site.root)) addWatchFile(file);
        if (command === 'build') results.prepare();
        for (const route of placeRoutes(site)) injectRoute(route);
        for (const file of routes) {
          const pattern = `/${file.replace(/(\/index)?\.(astro|ts)$/, '')}`;
          injectRoute({ pattern, entrypoint: ownFile(`routes/${file}`) });
        }
        if (options.demo !== undefined)
          injectRoute({ pattern: '/try-an-incident', entrypoint: ownFile('routes/demo.astro') });
        updateConfig({
          vite: {
            // Waits for the end of a save. Astro could otherwise read the emptied file, and hear of no later change.
            server: { watch: { awaitWriteFinish: { stabilityThreshold: 50, pollInterval: 10 } } },
            // jq is one large file, which a reader loads only to check a step that needs it.
            build: { chunkSizeWarningLimit: 1500 },
            plugins: [virtualModules(options, site, results), wrapComponents(options)],
          },
        });
      },
      'astro:config:done': ({ config }) => {
        // In this hook, Starlight only runs Pagefind, whose files postbuild/search.ts would replace.
        const starlight = config.integrations.find(({ name }) => name === '@astrojs/starlight');
        if (options.search) delete starlight?.hooks['astro:build:done'];
      },
      'astro:server:setup': ({ server }) => {
        showMistakes(server, site);
        reloadOnChanges(server, site, results);
      },
      'astro:build:done': ({ dir }) => finishSite(fileURLToPath(dir), site, options),
    },
  };
}
