// Puts the plugin's parts around Starlight's components. It overrides none, so the site and other plugins still can, in
// any order. Starlight imports each component from a virtual module, and that import is led to the file in wrappers/.
import type { Options } from '../options.ts';
import { ownFile } from '../own-file.ts';

const starlightPrefix = 'virtual:starlight/components/';
/** A wrapper imports the component that the site would have without it from here. */
const innerPrefix = 'virtual:runbooks/inner/';

interface Resolver {
  resolve(id: string, importer?: string): Promise<{ readonly id: string } | null>;
}

/** A plugin for Vite. */
export function wrapComponents({ everyPage, search, offline }: Options) {
  const names = ['MarkdownContent', 'PageTitle', 'TableOfContents'];
  if (offline) names.push('Banner');
  if (everyPage || search) names.push('Search');
  return {
    name: 'runbooks-wrap-components',
    enforce: 'pre' as const,
    async resolveId(this: Resolver, id: string, importer?: string) {
      // Vite does not ask this plugin again about an import that it resolves itself.
      if (id.startsWith(innerPrefix))
        return await this.resolve(id.replace(innerPrefix, starlightPrefix), importer);
      const name = names.find((each) => id === starlightPrefix + each);
      return name && ownFile(`wrappers/${name}.astro`);
    },
  };
}
