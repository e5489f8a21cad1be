// What the plugin changes in Starlight's configuration. The site's own styles take precedence.

import type { StarlightUserConfig } from '@astrojs/starlight/types';
import { ecRunbooks } from './markdown/ec-runbooks.ts';
import { ecSteps } from './markdown/ec-steps.ts';
import type { Options } from './options.ts';
import { ownFile } from './own-file.ts';

// Starlight mounts its search from an idle callback without a deadline. A reader who presses Ctrl+K while the page is
// still busy would get an empty dialog, and that reader is the one with the incident.
const idleWithDeadline = `{
  const idle = window.requestIdleCallback?.bind(window);
  if (idle) window.requestIdleCallback = (callback, options) => idle(callback, { timeout: 500, ...options });
}`;

export function starlightConfig(
  config: StarlightUserConfig,
  folder: string,
  { everyPage, search, offline }: Pick<Options, 'everyPage' | 'search' | 'offline'>,
): Required<Pick<StarlightUserConfig, 'customCss' | 'head' | 'markdown' | 'expressiveCode'>> {
  const changesSearch = everyPage || search !== undefined;
  // Otherwise the middleware links the styles from the plugin's own pages.
  const styles = [...(changesSearch || offline ? ['shared'] : []), ...(everyPage ? ['index'] : [])];
  return {
    customCss: [
      ...styles.map((name) => ownFile(`styles/${name}.css`)),
      ...(config.customCss ?? []),
    ],
    head: [
      ...(config.head ?? []),
      ...(changesSearch ? [{ tag: 'script' as const, content: idleWithDeadline }] : []),
    ],
    markdown: {
      ...config.markdown,
      // Asides and heading links: Starlight applies them to src/content/docs only, by default.
      processedDirs: [...(config.markdown?.processedDirs ?? []), folder],
    },
    expressiveCode: codeBlocks(config.expressiveCode, everyPage),
  };
}

function codeBlocks(given: StarlightUserConfig['expressiveCode'], everyPage: boolean) {
  if (given === false) throw new Error('The runbooks plugin needs `expressiveCode` to show steps.');
  const own = typeof given === 'object' ? given : {};
  const shiki = typeof own.shiki === 'object' ? own.shiki : {};
  return {
    ...own,
    ...(everyPage && { tabWidth: 0 }),
    // Words of the format that no grammar is called by. Python's comments and strings suit the query languages.
    shiki: {
      ...shiki,
      langAlias: {
        jq: 'python',
        node: 'javascript',
        pgsql: 'sql',
        postgresql: 'sql',
        promql: 'python',
        logql: 'python',
        ...shiki.langAlias,
      },
    },
    plugins: [...(own.plugins ?? []), ...ecRunbooks(ecSteps(), everyPage)],
  };
}
