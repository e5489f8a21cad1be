// Reads the data from package.json that the generated packages need.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';

export type PackageInfo = {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  /** From `engines`, such as `20.16`. */
  readonly oldestNode: string;
};

export async function readPackageInfo(root: string): Promise<PackageInfo> {
  const { engines, ...info } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    readonly name: string;
    readonly version: string;
    readonly license: string;
    readonly engines: { readonly node: string };
  };
  return { ...info, oldestNode: engines.node.replace('>=', '') };
}

/** Keeps the scripts and dependencies of the project's package.json out of a bundle. */
export function shortPackageFile(root: string): Plugin {
  return {
    name: 'short package file',
    setup({ onLoad }) {
      onLoad({ filter: /package\.json$/ }, async ({ path }) => {
        if (path !== join(root, 'package.json')) return undefined;
        const { name, version, engines, homepage } = JSON.parse(await readFile(path, 'utf8'));
        return { contents: JSON.stringify({ name, version, engines, homepage }), loader: 'json' };
      });
    },
  };
}
