// The site: Starlight over the root `content/` folder.

import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
import packageFile from './package.json' with { type: 'json' };
import { patchStarlightToc } from './src/patch-starlight-toc.ts';
import { sidebar } from './src/sidebar.ts';
import { siteOptions } from './src/site-options.ts';
import { validationReport } from './src/validation-report.ts';
import { runbooks } from './starlight/index.ts';

// `SITE_URL` is for a copy at another address, such as a preview.
const address = new URL(process.env.SITE_URL ?? packageFile.homepage);

export default defineConfig({
  site: address.origin,
  base: address.pathname,
  vite: {
    plugins: [patchStarlightToc],
    // The runner loads modules late so that its commands start quickly, which a build does not need.
    build: { rolldownOptions: { checks: { ineffectiveDynamicImport: false } } },
  },
  integrations: [
    starlight({
      title: 'Engram Runbooks',
      description:
        'Runbooks for Engram clusters. Their commands are executed against test clusters.',
      customCss: ['./src/theme.css'],
      routeMiddleware: './src/route-data.ts',
      editLink: { baseUrl: packageFile.config.editUrl },
      // The next page in the alphabet is not the next thing to do.
      pagination: false,
      // content/404.md is the error page; Starlight's own would claim the same route.
      disable404Route: true,
      sidebar: sidebar(process.cwd()),
      plugins: [
        runbooks({
          ...siteOptions,
          standalonePages: { 'validation-report.html': validationReport },
        }),
      ],
    }),
  ],
});
