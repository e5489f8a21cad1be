// Reads the data from package.json that the generated packages need.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';

export type PackageInfo = {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  /** The major version in `engines`. */
  readonly oldestNode: number;
};

export async function readPackageInfo(root: string): Promise<PackageInfo> {
  const { engines, ...info } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    readonly name: string;
    readonly version: string;
    readonly license: string;
    readonly engines: { readonly node: string };
  };
  return { ...info, oldestNode: Number(engines.node.replace('>=', '')) };
}

/** Keeps the project's package.json out of a bundle, except for `version` and the given keys. */
export function shortPackageFile(root: string, keys: readonly string[] = []): Plugin {
  return {
    name: 'short package file',
    setup({ onLoad }) {
      onLoad({ filter: /package\.json$/ }, async ({ path }) => {
        if (path !== join(root, 'package.json')) return undefined;
        const whole = JSON.parse(await readFile(path, 'utf8'));
        const kept = ['version', ...keys].map((key) => [key, whole[key]]);
        return { contents: JSON.stringify(Object.fromEntries(kept)), loader: 'json' };
      });
    },
  };
}
