// The part of the plugin that needs Astro's own hooks: routes, Vite plugins, and the steps after the build.
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import type { Options } from './options.ts';
import { ownFile } from './own-file.ts';
import { finishSite } from './postbuild/finish.ts';
import { reloadOnChanges, showMistakes } from './vite/dev-server.ts';
import { type Site, virtualModules } from './vite/virtual-modules.ts';

/** Files in routes/, named as for Astro's router. */
const routes = [
  '[...moved].astro',
  '[...slug].md.ts',
  'alerts.astro',
  'alerts.json.ts',
  'badges/[...page].svg.ts',
  'llms.txt.ts',
  'operations/index.astro',
  'operations/runbooks/[slug].astro',
  'runs.json.ts',
  'status.astro',
];

export function runbooksIntegration(options: Options, site: Site): AstroIntegration {
  return {
    name: 'starlight-runbooks',
    hooks: {
      'astro:config:setup': ({ injectRoute, updateConfig }) => {
        for (const file of routes) {
          const pattern = `/${file.replace(/(\/index)?\.(astro|ts)$/, '')}`;
          injectRoute({ pattern, entrypoint: ownFile(`routes/${file}`) });
        }
        // jq is one large file, which a reader loads only to check a step that needs it.
        updateConfig({
          vite: {
            build: { chunkSizeWarningLimit: 1500 },
            plugins: [virtualModules(options, site)],
          },
        });
      },
      'astro:server:setup': ({ server }) => {
        showMistakes(server, site);
        reloadOnChanges(server, site);
      },
      // Starlight puts the integrations of plugins after itself, so its Pagefind has finished.
      'astro:build:done': ({ dir }) => finishSite(fileURLToPath(dir), site, options),
    },
  };
}
