// `npm run bundle`: writes the runner's npm package to dist/runner, or to the given folder.
import { copyFile, cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { writeNotices } from './bundle/notices.ts';
import { type PackageInfo, readPackageInfo } from './bundle/package-info.ts';
import { bundleRunner } from './bundle/runner.ts';
import { writeTypes } from './bundle/types.ts';

const root = resolve(import.meta.dirname, '..');
const packageName = 'runbook-runner';
const target = resolve(process.argv[2] ?? join(root, 'dist/runner'));

function packageFile({ version, license, oldestNode }: PackageInfo): string {
  const manifest = {
    name: packageName,
    version,
    description: 'Run Markdown runbooks and report which line of a page is no longer true.',
    license,
    keywords: ['runbook', 'markdown', 'documentation', 'literate', 'operations', 'test'],
    engines: { node: `>=${oldestNode}` },
    os: ['linux', 'darwin'],
    bin: { runbook: 'bin/runbook.cjs' },
    exports: {
      '.': { types: './types/public-api.d.ts', default: './index.cjs' },
      './schemas/*': './schemas/*',
      './package.json': './package.json',
    },
  };
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

await rm(target, { recursive: true, force: true });
await mkdir(target, { recursive: true });
const metafiles = await bundleRunner({
  root,
  target,
  packageName,
  pages: '../content/',
});
await Promise.all([
  writeFile(join(target, 'package.json'), packageFile(await readPackageInfo(root))),
  writeNotices(root, target, metafiles, packageName),
  copyFile(join(root, 'runner/README.md'), join(target, 'README.md')),
  copyFile(join(root, 'LICENSE'), join(target, 'LICENSE')),
  cp(join(root, 'public/schemas'), join(target, 'schemas'), { recursive: true }),
  cp(join(root, 'examples/standard'), join(target, 'examples/standard'), { recursive: true }),
  ...['guides', 'reference'].map((folder) =>
    cp(join(root, 'content', folder), join(target, 'content', folder), { recursive: true }),
  ),
  writeTypes(root, join(target, 'types')),
]);
