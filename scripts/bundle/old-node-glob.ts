// `globSync` of Node 22 for older versions, using a library with the same patterns.
import fs from 'node:fs';
import type { Path } from 'glob';

type Options = {
  readonly cwd: string;
  readonly withFileTypes?: boolean;
  readonly exclude?: (entry: Path | string) => boolean;
};
type Glob = { readonly globSync: (pattern: string, options: object) => unknown };

function globSync(pattern: string, { exclude, ...options }: Options): unknown {
  const library = require('glob') as Glob;
  // Node hands `exclude` what it returns, a path or an entry, and never asks about the folder in which it starts.
  const ignored = (entry: Path) =>
    entry.relative() !== '' && exclude?.(options.withFileTypes ? entry : entry.relative());
  return library.globSync(pattern, {
    ...options,
    ...(exclude && { ignore: { ignored, childrenIgnored: ignored } }),
  });
}

fs.globSync ??= globSync as typeof fs.globSync;
