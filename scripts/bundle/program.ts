// Bundles a program: a small loader, the program's code, and libraries that few of its commands need.
import { mkdir, rename, utimes, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild';
import { readPackageInfo, shortPackageFile } from './package-info.ts';
import { precomputed } from './precomputed.ts';
import { sqlParser } from './sql-parser.ts';
import { unusedParts } from './unused-parts.ts';

/** Modules in a file of their own, which is loaded on first use. */
export type Library = {
  readonly file: string;
  /** The imports that lead to the file. */
  readonly imports: RegExp;
  readonly contents: string;
};

export function wholePackage(name: string): Library {
  return {
    file: `${name}.cjs`,
    imports: new RegExp(`^${name}$`),
    contents: `export * from '${name}';`,
  };
}

export type Program = {
  /** The loader is `NAME.cjs`. */
  readonly name: string;
  /** Source of the entry module. Its imports are relative to the project's root. */
  readonly entry: string;
  /** What `import.meta.url` stands for in all modules, relative to the loader. */
  readonly sourcePath: string;
  /** The error for an unsupported Node. `%s` stands for its version. */
  readonly tooOld: (oldestNode: number) => string;
  readonly libraries: readonly Library[];
  readonly define?: Readonly<Record<string, string>>;
  /** The keys of package.json that it reads, besides `version`. */
  readonly packageKeys?: readonly string[];
};

/** Writes the program to the folder `target`. Returns esbuild's metafiles. */
export async function bundleProgram(root: string, target: string, program: Program) {
  const { name, entry, libraries } = program;
  const { oldestNode } = await readPackageInfo(root);
  // A source that changes while the bundler reads it must count as newer than the bundle.
  const begunAt = new Date();
  const main = `${name}-program.cjs`;
  const from = (contents: string) => ({ stdin: { contents, resolveDir: root } });
  const [code, loader, ...metafiles] = await Promise.all([
    bundle(root, {
      ...from(entry),
      banner: {
        js: `const LOADER_FILE = __dirname + "/${name}.cjs";
const IMPORT_URL = require("node:url").pathToFileURL(__dirname + "/${program.sourcePath}").href;`,
      },
      define: { ...program.define, 'import.meta.url': 'IMPORT_URL' },
      // `import()` becomes `require`, which does not start Node's loader of ES modules.
      supported: { 'dynamic-import': false },
      plugins: [...libraries.map(leaveOut), shortPackageFile(root, program.packageKeys)],
    }),
    bundle(root, {
      entryPoints: ['scripts/bundle/start-program.ts'],
      // Older than the oldest supported version, so that the loader can print an error there.
      target: 'node12',
      external: ['node:*', `./${main}`],
      banner: { js: '#!/usr/bin/env node' },
      define: {
        PROGRAM_FILE: JSON.stringify(`./${main}`),
        OLDEST_NODE: JSON.stringify(oldestNode),
        TOO_OLD: JSON.stringify(`${program.tooOld(oldestNode)}\n`),
      },
    }),
    ...libraries.map((library) =>
      bundleFile(root, join(target, library.file), {
        ...from(library.contents),
        plugins: libraries.filter((other) => other !== library).map(leaveOut),
      }),
    ),
  ]);
  await writeAtomically(join(target, main), code.text);
  await writeAtomically(join(target, `${name}.cjs`), loader.text, 0o755);
  await utimes(join(target, `${name}.cjs`), begunAt, begunAt);
  return [code.metafile, ...metafiles];
}

/** Writes a bundle as one file. */
export async function bundleFile(
  root: string,
  file: string,
  options: BuildOptions,
): Promise<Metafile> {
  const { text, metafile } = await bundle(root, options);
  await writeAtomically(file, text);
  return metafile;
}

/** Writes a bundle that other programs import. */
export function bundleLibrary(
  root: string,
  entry: string,
  file: string,
  define: Program['define'] = {},
): Promise<Metafile> {
  return bundleFile(root, file, {
    entryPoints: [entry],
    banner: { js: 'const IMPORT_URL = require("node:url").pathToFileURL(__filename).href;' },
    define: { ...define, 'import.meta.url': 'IMPORT_URL' },
  });
}

async function bundle(root: string, options: BuildOptions) {
  const { oldestNode } = await readPackageInfo(root);
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    bundle: true,
    platform: 'node',
    // CommonJS starts faster than an ES module.
    format: 'cjs',
    target: `node${oldestNode}`,
    // Names stay, for stack traces.
    minifyWhitespace: true,
    minifySyntax: true,
    // The licences are in THIRD-PARTY-NOTICES.md.
    legalComments: 'none',
    logLevel: 'warning',
    ...options,
    plugins: [
      ...(options.plugins ?? []),
      unusedParts,
      precomputed,
      sqlParser,
      shortPackageFile(root),
    ],
    metafile: true,
    write: false,
  });
  return { text: outputFiles.map(({ text }) => text).join(''), metafile };
}

function leaveOut({ file, imports }: Library): Plugin {
  return {
    name: `library ${file}`,
    setup({ onResolve }) {
      onResolve({ filter: imports }, () => ({ path: `./${file}`, external: true }));
    },
  };
}

/** Programs may be starting while they are built again. */
async function writeAtomically(path: string, text: string, mode = 0o644): Promise<void> {
  const draft = `${path}.${process.pid}`;
  await mkdir(dirname(path), { recursive: true });
  await writeFile(draft, text, { mode });
  await rename(draft, path);
}
