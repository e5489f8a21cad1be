// Compiles the Starlight plugin for the package. Its libraries are bundled; its components stay sources, for the user's Astro.
import { globSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { type BuildOptions, build, type Metafile } from 'esbuild';
import { scriptBundling, scripts } from '../../starlight/index.ts';
import { shortPackageFile } from './package-info.ts';
import { sqlParser } from './sql-parser.ts';
import { unusedParts } from './unused-parts.ts';

/** What Starlight installs, or provides while it runs. */
const provided = ['astro', 'astro:*', '@astrojs/*', 'virtual:*', 'pagefind'];

/** Returns esbuild's metafiles. */
export async function bundlePlugin(root: string, target: string): Promise<readonly Metafile[]> {
  const source = join(root, 'starlight');
  const imported = await copyComponents(source, target);
  const bundle = async (names: readonly string[], options: BuildOptions): Promise<Metafile> => {
    const { metafile } = await build({
      absWorkingDir: root,
      entryPoints: names.map((name) => join(source, name)),
      outbase: source,
      outdir: target,
      bundle: true,
      format: 'esm',
      minifyWhitespace: true,
      minifySyntax: true,
      legalComments: 'none',
      plugins: [unusedParts, sqlParser, shortPackageFile(root)],
      ...options,
      metafile: true,
    });
    return metafile;
  };
  const { inBrowser = [], onServer = [] } = Object.groupBy(imported, (name) =>
    name.startsWith('browser/') ? 'inBrowser' : 'onServer',
  );
  return await Promise.all([
    bundle(
      [
        'index.ts',
        'schema.ts',
        'middleware.ts',
        'vite/results-worker.ts',
        ...globSync('routes/**/*.ts', { cwd: source }),
        ...onServer,
      ],
      {
        splitting: true,
        platform: 'node',
        external: provided,
        define: { RUNBOOK_JQ_WORKER: '"../runner/bin/jq-worker.mjs"' },
        // Some libraries are CommonJS.
        banner: {
          js: 'const require = process.getBuiltinModule("node:module").createRequire(import.meta.url);',
        },
      },
    ),
    // jq asks for these only where it finds Node.
    bundle(inBrowser, {
      splitting: true,
      chunkNames: 'browser/[name]-[hash]',
      external: ['fs', 'path', 'crypto'],
    }),
    bundle(scripts, scriptBundling),
  ]);
}

/** Also the styles. Returns the modules that the components import. */
async function copyComponents(source: string, target: string): Promise<ReadonlySet<string>> {
  const imported = new Set<string>();
  for (const name of globSync('**/*.{astro,css}', { cwd: source })) {
    const text = (await readFile(join(source, name), 'utf8')).replaceAll(
      /(import \{[^}]*\} from ')(\.[^']*)\.ts'/g,
      (_, start, path) => {
        const module = relative(source, join(source, dirname(name), `${path}.ts`));
        if (module.startsWith('..'))
          throw new Error(`${name} imports ${module}: export that from data/from-runner.ts`);
        imported.add(module);
        return `${start}${path}.js'`;
      },
    );
    await mkdir(dirname(join(target, name)), { recursive: true });
    await writeFile(join(target, name), text);
  }
  return imported;
}
