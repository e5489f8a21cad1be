// The programs in `build/`. A checkout runs the same files as the npm package and the releases on test machines.
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Metafile } from 'esbuild';
import { writeNotices } from './notices.ts';
import { readPackageInfo } from './package-info.ts';
import { bundleProgram, type Library, type Program, wholePackage } from './program.ts';
import { bundleRunner } from './runner.ts';

const objectStorage: Library = {
  file: 'object-storage.cjs',
  imports: /^@(?:aws-sdk|smithy)\//,
  contents: `export * from '@aws-sdk/client-s3'; export * from '@aws-sdk/lib-storage';
    export { getProfileName, loadSharedConfigFiles } from '@smithy/core/config';`,
};

const charts: Library = {
  file: 'charts.cjs',
  imports: /^echarts\//,
  contents: `export { init, use } from 'echarts/core'; export { LineChart } from 'echarts/charts';
    export { GridComponent, LegendPlainComponent, MarkAreaComponent, MarkLineComponent } from 'echarts/components';
    export { SVGRenderer } from 'echarts/renderers';`,
};

function programOf(name: string, main: string, libraries: readonly Library[]): Program {
  return {
    name,
    entry: `import './${main}';`,
    // The sources of `ops/` find the package's files relative to that folder.
    sourcePath: '../ops/bundled.js',
    tooOld: (oldestNode) => `${name}: Unexpected Node %s, expected ${oldestNode} or newer.`,
    libraries,
    define: { BUNDLED_AS: 'LOADER_FILE' },
  };
}

const toolPrograms = [
  programOf('runbook-alert', 'host/alert-main.ts', []),
  programOf('runbook-changes', 'host/changes-main.ts', []),
  programOf('runbook-doctor', 'host/doctor-main.ts', []),
  programOf('runbook-lab', 'lab/main.ts', []),
];

const engramPrograms: readonly Program[] = [
  programOf('engram', 'cluster/main.ts', [objectStorage]),
  {
    ...programOf('engram-ops', 'ops/main.ts', [
      charts,
      ...['hdr-histogram-js', 'yaml', 'zod'].map(wholePackage),
    ]),
    packageKeys: ['homepage'],
  },
];

export type Build = {
  readonly root: string;
  /** The package's folder `build/`. */
  readonly target: string;
  readonly packageName: string;
  /** Whether the package has `engram` and `engram-ops`. */
  readonly hasEngram: boolean;
};

/** The checkout's own build, which is also that of `engram-runbooks`. */
export async function describeOwnBuild(root: string): Promise<Build> {
  const { name } = await readPackageInfo(root);
  return { root, target: join(root, 'build'), packageName: name, hasEngram: true };
}

/** Returns esbuild's metafiles. */
export async function bundlePrograms(build: Build): Promise<readonly Metafile[]> {
  const { root, target, packageName, hasEngram } = build;
  const programs = hasEngram ? [...engramPrograms, ...toolPrograms] : toolPrograms;
  const [runner, ...others] = await Promise.all([
    bundleRunner({ root, target: join(target, 'runner'), packageName, pages: '../../../content/' }),
    ...programs.map((program) => bundleProgram(root, target, program)),
  ]);
  const all = [...runner, ...others.flat()];
  if (hasEngram) {
    // These are for the release that Engram's hosts get.
    await writeNotices(root, join(target, 'licenses'), all, packageName);
    await copyFile(join(root, 'LICENSE'), join(target, 'licenses/LICENSE'));
  }
  return all;
}
