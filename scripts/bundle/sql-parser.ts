import { readFile } from 'node:fs/promises';
import { brotliCompressSync, constants } from 'node:zlib';
import type { Plugin } from 'esbuild';

const files = `start: require('libpg-query/wasm/libpg-query.js'), packed: require('libpg-query/wasm/libpg-query.wasm')`;

/** In a program, only a page with SQL loads the parser. */
export const sqlParserLibrary = {
  file: 'sql-parser.cjs',
  imports: /^sql-parser-files$/,
  contents: `module.exports = { ${files} };`,
};

/** Puts PostgreSQL's parser into a bundle as text, so that it also survives the bundler of a user's site. */
export const sqlParser: Plugin = {
  name: 'SQL parser',
  setup({ onLoad, onResolve, initialOptions }) {
    const resolveDir = initialOptions.absWorkingDir ?? '.';
    onLoad({ filter: /[\\/]sql[\\/]parser-files\.ts$/ }, () => ({
      contents: `export function loadParserFiles() {
        const { start, packed } = require('sql-parser-files');
        const { brotliDecompressSync } = process.getBuiltinModule('node:zlib');
        return { start, wasm: brotliDecompressSync(Buffer.from(packed, 'base64')) };
      }`,
    }));
    onResolve({ filter: sqlParserLibrary.imports }, ({ path }) => ({ path, namespace: 'sql' }));
    onLoad({ filter: /./, namespace: 'sql' }, () => ({
      contents: sqlParserLibrary.contents,
      resolveDir,
    }));
    onLoad({ filter: /libpg-query\.wasm$/ }, async ({ path }) => {
      // The highest quality would take seconds.
      const params = { [constants.BROTLI_PARAM_QUALITY]: 5 };
      const packed = brotliCompressSync(await readFile(path), { params }).toString('base64');
      return { contents: `module.exports = '${packed}';` };
    });
  },
};
