// Bundles the runner as CommonJS, which starts faster, in several files, so that `--version` does not load what `run`
// needs, and `run` does not load what only other commands or jq expectations need.
import { createHash } from 'node:crypto';
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild';
import type { Facts } from './facts.ts';
import {
  asModuleFunction,
  clock,
  eagerImports,
  importMeta,
  lightenBuiltins,
  shortPackageFile,
} from './fast-start.ts';
import { unusedParts } from './unused-parts.ts';

export type RunnerBundle = {
  readonly root: string;
  readonly facts: Facts;
  /** Receives `bin/` with the program, and `index.cjs`, the library. */
  readonly target: string;
  /** Name of the package that contains it. */
  readonly packageName: string;
  /** Path from `bin/` to the pages that `runbook explain` prints. */
  readonly pages: string;
};

/** Modules that every `runbook run` loads are part of the main file. Other lazy imports go to a second file. */
const hot: ReadonlySet<string> = new Set([
  'runner/commands/run/action.ts',
  'runner/report/pretty.ts',
]);

/** What reads a new page, a config or a report has a third file, a third of the size of the second. */
const parser = /^runner\/(?:parse\/|check\/|cli\/(?:config-|alert-rules)|report\/report-schema)/;

const throughLoader: Plugin = {
  name: 'loader',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/cli\.ts$/ }, ({ resolveDir }) => ({
      path: join(resolveDir, '../../scripts/bundle/load-runner.ts'),
    }));
  },
};

/** Also bundles modules that the sources load synchronously through `createRequire`. */
const lateRequire: Plugin = {
  name: 'late require',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]runner[\\/].*\.ts$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      const [line, name] =
        /^const (\w+) = createRequire\(import\.meta\.url\);$/m.exec(source) ?? [];
      if (line === undefined) return undefined;
      return {
        contents: source.replace(line, '').replaceAll(`${name}('`, "require('"),
        loader: 'ts',
      };
    });
  },
};

/** Returns the esbuild metafiles. */
export async function bundleRunner(bundle: RunnerBundle): Promise<readonly Metafile[]> {
  const { root, target } = bundle;
  const cli = {
    ...commonJs(bundle),
    entryPoints: ['runner/cli/cli.ts'],
    outfile: join(target, 'bin/cli.cjs'),
  } satisfies BuildOptions;
  const draft = await build({ ...cli, define: defines(bundle, ''), write: false });
  const id = await idOf(
    root,
    draft.outputFiles.map(({ text }) => text),
  );
  const cold = coldModules(draft.metafile);
  const define = defines(bundle, id);
  const built = await Promise.all([
    buildEdited(
      {
        ...cli,
        define,
        plugins: [...cli.plugins, eagerImports(root, hot), fromSecondFile(root, cold)],
        external: ['yaml', 'diff'],
        banner: { js: `${cli.banner.js}${clock}` },
      },
      (code) => asModuleFunction(askSecondFile(lightenBuiltins(code))),
    ),
    ...[...Map.groupBy(cold, fileOf)].map(([file, paths]) =>
      buildEdited(
        {
          ...commonJs(bundle),
          stdin: { contents: lazyFile(file, paths), resolveDir: root, loader: 'ts' },
          outfile: join(target, 'bin', file),
          define,
        },
        asModuleFunction,
      ),
    ),
    buildEdited({
      ...commonJs(bundle),
      entryPoints: ['runner/cli/main.ts'],
      outfile: join(target, 'bin/runbook.cjs'),
      define,
      inject: ['scripts/bundle/old-node.ts', 'scripts/bundle/old-node-glob.ts'],
      plugins: [throughLoader, shortPackageFile(root)],
      // Replaces `import()` by `require`, so that Node does not start its ES module loader.
      supported: { 'dynamic-import': false },
    }),
    buildJqWorker(bundle),
    build({
      ...commonJs(bundle),
      entryPoints: ['runner/public-api.ts'],
      outfile: join(target, 'index.cjs'),
      define: { ...define, RUNBOOK_JQ_WORKER: JSON.stringify('./bin/jq-worker.mjs') },
      inject: ['scripts/bundle/old-node.ts'],
    }),
  ]);
  await writeFile(join(target, 'bin/import.cjs'), 'module.exports = (url) => import(url);\n');
  await chmod(join(target, 'bin/runbook.cjs'), 0o755);
  return built.map(({ metafile }) => metafile);
}

/** Names the caches of pages and of compiled code, so it must change with all code, and with the edits made here. */
async function idOf(root: string, texts: readonly string[]): Promise<string> {
  const editors = ['runner.ts', 'fast-start.ts'].map((name) =>
    readFile(join(root, 'scripts/bundle', name), 'utf8'),
  );
  const all = [...texts, ...(await Promise.all(editors))];
  return createHash('sha256').update(all.join('\0')).digest('hex').slice(0, 16);
}

function common({ root, facts }: RunnerBundle) {
  return {
    absWorkingDir: root,
    bundle: true,
    platform: 'node',
    target: `node${facts.oldestNode}`,
    // Names stay, for stack traces. `keepNames` would restore them with one call for each function, at every start.
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: 'external',
    logLevel: 'warning',
    metafile: true,
  } satisfies BuildOptions;
}

function commonJs(bundle: RunnerBundle) {
  return {
    ...common(bundle),
    format: 'cjs',
    banner: { js: importMeta },
    plugins: [unusedParts, lateRequire, shortPackageFile(bundle.root)],
  } satisfies BuildOptions;
}

function defines({ pages, packageName }: RunnerBundle, id: string): Record<string, string> {
  return {
    RUNBOOK_BUILD_ID: JSON.stringify(id),
    RUNBOOK_JQ_WORKER: JSON.stringify('./jq-worker.mjs'),
    RUNBOOK_PACKAGE: JSON.stringify(packageName),
    RUNBOOK_PAGES: JSON.stringify(pages),
    'import.meta.url': 'importMeta.url',
  };
}

function buildJqWorker(bundle: RunnerBundle) {
  return build({
    ...common(bundle),
    format: 'esm',
    entryPoints: ['runner/judge/jq/jq-worker.ts'],
    outfile: join(bundle.target, 'bin/jq-worker.mjs'),
    // Code generated by Emscripten calls `require`, even in an ES module.
    banner: {
      js: 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); const __filename = import.meta.filename; const __dirname = import.meta.dirname;',
    },
  });
}

function coldModules({ inputs }: Metafile): ReadonlySet<string> {
  const cold = Object.values(inputs)
    .flatMap(({ imports }) => imports)
    .filter(({ kind, path, external }) => kind === 'dynamic-import' && !external && !hot.has(path));
  return new Set(cold.map(({ path }) => path));
}

/** Builds a file of the program, and edits its code. */
async function buildEdited(options: BuildOptions, edit = lightenBuiltins) {
  const { outputFiles, metafile } = await build({ ...options, metafile: true, write: false });
  for (const { path, text } of outputFiles) {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, path.endsWith('.cjs') ? edit(text) : text);
  }
  return { metafile };
}

function fileOf(path: string): string {
  return parser.test(path) ? 'parser.cjs' : 'rest.cjs';
}

/** Exports the namespace of each module, evaluated on first use, and polyfills for old Node. */
function lazyFile(file: string, paths: readonly string[]): string {
  return [
    ...paths.map((path) => `exports[${JSON.stringify(path)}] = () => import('./${path}');`),
    file === 'rest.cjs'
      ? "exports.globSync = (pattern, options) => require('glob').globSync(pattern, options);"
      : "exports.yaml = () => require('yaml'); exports.diff = () => require('diff');",
  ].join('\n');
}

/** Redirects `import()` of modules in the second file to a name that `askSecondFile` finds. */
function fromSecondFile(root: string, paths: ReadonlySet<string>): Plugin {
  return {
    name: 'second file',
    setup({ onResolve }) {
      onResolve({ filter: /^\.\.?\// }, ({ kind, path, resolveDir }) => {
        const file = relative(root, resolve(resolveDir, path));
        const isThere = kind === 'dynamic-import' && paths.has(file);
        return isThere ? { path: `second-file:${file}`, external: true } : undefined;
      });
    },
  };
}

/** Cached code cannot use `import()` itself, so a file that Node has loaded does it for the user's config. */
function askSecondFile(code: string): string {
  return code
    .replaceAll(
      /import\("second-file:([^"]+)"\)/g,
      (_, path: string) => `require("./${fileOf(path)}")[${JSON.stringify(path)}]()`,
    )
    .replaceAll(/(?:import|require)\("(yaml|diff)"\)/g, 'require("./parser.cjs").$1()')
    .replaceAll(/\bawait import\(/g, 'await require("./import.cjs")(');
}
