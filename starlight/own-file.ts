import { extname, join } from 'node:path';

/** The absolute path of a file of the plugin. In the package, a `.ts` file is compiled to `.js`. */
export function ownFile(path: string): string {
  return join(import.meta.dirname, path.replace(/\.ts$/, extname(import.meta.filename)));
}
