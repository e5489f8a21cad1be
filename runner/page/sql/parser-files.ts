// Loads libpg-query, which is PostgreSQL's parser as WebAssembly. `scripts/bundle/sql-parser.ts` replaces this module in bundles.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

export interface ParserFiles {
  /** Starts the parser, and adds its functions to the options. */
  readonly start: (options: { compiledWasm: WebAssembly.Module }) => Promise<unknown>;
  readonly wasm: Uint8Array<ArrayBuffer>;
}

export function loadParserFiles(): ParserFiles {
  const require = createRequire(import.meta.url);
  return {
    start: require('libpg-query/wasm/libpg-query.js'),
    wasm: readFileSync(require.resolve('libpg-query/wasm/libpg-query.wasm')),
  };
}
