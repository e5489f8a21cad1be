// Writes the generated files of either npm package: its programs, its libraries, the plugin and their types.
import { execFile } from 'node:child_process';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { writeNotices } from './notices.ts';
import { writePlainTypes } from './plain-types.ts';
import { bundlePlugin } from './plugin.ts';
import { bundleLibrary } from './program.ts';
import { type Build, bundlePrograms } from './programs.ts';

export async function bundlePackage(build: Build): Promise<void> {
  const { root, target, packageName } = build;
  await rm(target, { recursive: true, force: true });
  await mkdir(target, { recursive: true });
  const [programs, plugin, lab] = await Promise.all([
    bundlePrograms(build),
    bundlePlugin(root, join(target, 'starlight')),
    bundleLibrary(root, 'lab/index.ts', join(target, 'runbook-lab-library.cjs')),
    writeTypes(root, join(target, 'types')),
  ]);
  await writeNotices(root, target, [...programs, ...plugin, lab], packageName);
}

async function writeTypes(root: string, target: string): Promise<void> {
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  await promisify(execFile)(
    process.execPath,
    [compiler, '--project', 'scripts/bundle/types.json', '--outDir', target],
    { cwd: root },
  );
  await writePlainTypes(root, target);
}
