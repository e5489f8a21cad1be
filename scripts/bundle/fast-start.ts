// Removes work from the files that every start of the packed runner loads. `npm run bench runner-start` measures it.
import { readFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import type { Plugin } from 'esbuild';

/** The global `performance` loads nine modules of Node, and the runner only needs its clock. */
export const clock = 'const performance = { now: () => process.uptime() * 1000 };';

/** Stands for `import.meta`. Most runs never need the URL. */
export const importMeta =
  'const importMeta = { get url() { return require("node:url").pathToFileURL(__filename).href; } };';

/** Leaves out the scripts and dependencies of the project's package.json. */
export function shortPackageFile(root: string): Plugin {
  return {
    name: 'short package file',
    setup({ onLoad }) {
      onLoad({ filter: /package\.json$/ }, async ({ path }) => {
        if (path !== join(root, 'package.json')) return undefined;
        const { name, version, engines } = JSON.parse(await readFile(path, 'utf8'));
        return { contents: JSON.stringify({ name, version, engines }), loader: 'json' };
      });
    },
  };
}

/**
 * For a default import of one of Node's modules, esbuild defines a getter for each of its hundred properties. Modules
 * that only some pages need are loaded on first use.
 */
export function lightenBuiltins(code: string): string {
  return code
    .replaceAll(
      /__toESM\((require\("node:\w+"\)|require_picocolors\(\))(?:,1)?\)/g,
      '({__proto__:$1,default:$1})',
    )
    .replaceAll('require("node:process")', 'process')
    .replaceAll(
      /require\("node:(?:timers\/promises|stream\/consumers)"\)/g,
      'new Proxy({},{get:(_,name)=>$&[name]})',
    );
}

/**
 * Makes `import()` of these modules static. Otherwise esbuild wraps each module below them in a function of its own.
 * Paths are relative to `root`.
 */
export function eagerImports(root: string, paths: ReadonlySet<string>): Plugin {
  return {
    name: 'eager imports',
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const imports: string[] = [];
        const source = (await readFile(path, 'utf8')).replaceAll(
          /\bimport\('(\.[^']+)'\)/g,
          (call, target: string) => {
            if (!paths.has(relative(root, join(dirname(path), target)))) return call;
            const name = `eager${imports.length}`;
            imports.push(`import * as ${name} from '${target}';`);
            return `Promise.resolve(${name})`;
          },
        );
        return imports.length === 0
          ? undefined
          : { contents: source + imports.join(''), loader: 'ts' };
      });
    },
  };
}

/** The code as a file that Node can load as a module, and that yields its module function when run as a script. */
export function asModuleFunction(code: string): string {
  const names = 'module,exports,require,__filename';
  return `(run=>typeof __filename=="string"?run(${names}):run)(function(${names}){${code}\n})`;
}
