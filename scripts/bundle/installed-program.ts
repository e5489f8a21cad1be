// The installed `engram` and `engram-ops`: a small file each, which checks the Node version and starts a large one.
import { join } from 'node:path';
import { type BuildOptions, build, type Metafile } from 'esbuild';
import type { Facts } from './facts.ts';
import { bundleLibraries, leaveLibraries } from './libraries.ts';
import { precomputed } from './precomputed.ts';
import { unusedParts } from './unused-parts.ts';

export type ProgramBundle = {
  readonly root: string;
  readonly facts: Facts;
  readonly target: string;
};

/** Returns the esbuild metafiles. */
export async function bundleInstalledPrograms(bundle: ProgramBundle): Promise<readonly Metafile[]> {
  const built = await Promise.all([
    ...bundleOne(bundle, 'engram', 'cluster/main.ts'),
    ...bundleOne(bundle, 'engram-ops', 'ops/main.ts'),
  ]);
  const libraries = await bundleLibraries(bundle.root, bundle.target, common(bundle));
  return [...built.map(({ metafile }) => metafile), ...libraries];
}

function bundleOne(bundle: ProgramBundle, name: string, entry: string) {
  const file = `${name}-program.cjs`;
  return [
    build({
      ...common(bundle),
      entryPoints: [entry],
      outfile: join(bundle.target, file),
      define: { 'import.meta.url': 'programUrl', BUNDLED_AS: 'startedAs' },
      banner: { js: places(name) },
      plugins: [unusedParts, precomputed, ...leaveLibraries(name)],
    }),
    build({
      ...common(bundle),
      // Older than the oldest supported version, so that the program can print an error there.
      target: 'node12',
      entryPoints: ['scripts/bundle/start-program.ts'],
      outfile: join(bundle.target, `${name}.cjs`),
      define: {
        PROGRAM_NAME: JSON.stringify(name),
        PROGRAM_FILE: JSON.stringify(`./${file}`),
        OLDEST_NODE: JSON.stringify(bundle.facts.oldestNode),
      },
      external: [`./${file}`],
    }),
  ];
}

/** Sources find the package's files relative to their own location; those of `ops/` relative to that folder. */
function places(name: string): string {
  return [
    `const startedAs = require("node:path").join(__dirname, "${name}.cjs");`,
    'const programUrl = require("node:url").pathToFileURL(require("node:path").join(__dirname, "../ops/bundled.js")).href;',
  ].join('\n');
}

function common({ root, facts }: ProgramBundle) {
  return {
    absWorkingDir: root,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: `node${facts.oldestNode}`,
    minify: true,
    keepNames: true,
    legalComments: 'none',
    logLevel: 'warning',
    metafile: true,
  } satisfies BuildOptions;
}
