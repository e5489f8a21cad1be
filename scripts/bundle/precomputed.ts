import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';

/** Replaces each module `*.precomputed.ts` with the values of its exports, which must be JSON. */
export const precomputed: Plugin = {
  name: 'precomputed',
  setup({ onLoad }) {
    onLoad({ filter: /\.precomputed\.ts$/ }, async ({ path }) => {
      const exported = Object.entries(await import(pathToFileURL(path).href));
      // JSON is parsed faster than the same value as code.
      const lines = exported.map(
        ([name, value]) =>
          `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))});`,
      );
      return { contents: lines.join('\n'), loader: 'js' };
    });
  },
};
