// The entry point: a Starlight plugin that publishes runbooks. The schema of their front matter is in schema.ts.

import { fileURLToPath } from 'node:url';
import type { StarlightPlugin } from '@astrojs/starlight/types';
import { checkAlertLinks, checkSite } from './check-site.ts';
import { checkVersions } from './check-versions.ts';
import { isShallowClone } from './data/git-history.ts';
import { runbooksIntegration } from './integration.ts';
import { englishLabels } from './labels/catalog.ts';
import { chooseLanguages, readLocales } from './locales.ts';
import { addRemarkPlugins } from './markdown/remark-plugins.ts';
import { parseOptions, type RunbooksOptions } from './options.ts';
import { adviseLinksValidator, findOtherPlugins } from './other-plugins.ts';
import { ownFile } from './own-file.ts';
import { readProject } from './project.ts';
import { starlightConfig } from './starlight-config.ts';

export { readDrills, readLastDrills } from './data/drills.ts';
export { englishLabels } from './labels/catalog.ts';
export type { RunbooksOptions } from './options.ts';
export { scriptBundling, scripts } from './postbuild/script.ts';
export { groupLabel } from './text/group-label.ts';

const searchLabels = {
  'pagefind.search_label': 'Search runbooks',
  'pagefind.zero_results':
    'Nothing found for [SEARCH_TERM]. The alert index lists every alert by its exact name.',
  'pagefind.alt_search':
    'Nothing found for [SEARCH_TERM]. These results are for [DIFFERENT_TERM]; the alert index lists every alert by its exact name.',
};

export function runbooks(userOptions: RunbooksOptions = {}): StarlightPlugin {
  const options = parseOptions(userOptions);
  return {
    name: 'starlight-runbooks',
    hooks: {
      'i18n:setup': ({ injectTranslations }) =>
        injectTranslations({ en: { ...englishLabels, ...(options.search && searchLabels) } }),
      'config:setup': async (setup) => {
        const { config, astroConfig, logger } = setup;
        const warn = (message: string): void => logger.warn(message);
        // This comes first, because it may explain any later error.
        checkVersions(fileURLToPath(astroConfig.root), warn);
        const languages = chooseLanguages(config, astroConfig.i18n);
        const locales = readLocales(languages, (lang) => setup.useTranslations(lang).all());
        if (languages !== config && locales.length > 1)
          logger.warn(
            "The languages are in Astro's `i18n`, so Starlight gives plugins no translated labels. Move them to Starlight's `locales` to translate the labels of runbooks.",
          );
        const project = await readProject(astroConfig, locales);
        checkSite(project, warn);
        if (setup.command === 'build') await checkAlertLinks(project, warn);
        if (setup.command === 'build' && isShallowClone(project.root))
          logger.warn(
            'This clone is shallow, so pages lose their dates, and renamed pages their old addresses. Run `git fetch --unshallow`, or check out with `fetch-depth: 0`.',
          );
        const others = findOtherPlugins(config.plugins);
        if (setup.command === 'build' && others.hasLinksValidator)
          logger.info(adviseLinksValidator(project));
        await addRemarkPlugins(astroConfig.markdown, project, options);
        setup.updateConfig(starlightConfig(config, project.folder, options));
        setup.addRouteMiddleware({ entrypoint: ownFile('middleware.ts') });
        setup.addIntegration(
          runbooksIntegration(options, {
            ...project,
            ...others,
            // A site in several languages has a title for each.
            title:
              typeof config.title === 'string'
                ? config.title
                : (Object.values(config.title)[0] ?? ''),
            summary: options.llms.summary ?? config.description ?? '',
          }),
        );
      },
    },
  };
}
