// Writes the generated files of the npm package to `build/`: programs, library, plugin and types. npm runs this as `prepare`
// when it packs the project or installs it from git. Must run in the project's root folder.

import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeNotices } from './bundle/notices.ts';
import { bundlePlugin } from './bundle/plugin.ts';
import { bundleLibrary } from './bundle/program.ts';
import { bundlePrograms } from './bundle/programs.ts';
import { writeTypes } from './bundle/types.ts';

const root = process.cwd();
const target = join(root, 'build');

await rm(target, { recursive: true, force: true });
await mkdir(target, { recursive: true });
const [programs, plugin, lab] = await Promise.all([
  bundlePrograms(root),
  bundlePlugin(root, join(target, 'starlight')),
  bundleLibrary(root, 'lab/index.ts', join(target, 'runbook-lab-library.cjs')),
  writeTypes(root, join(target, 'starlight/types'), 'plugin-types.json'),
  writeTypes(root, join(target, 'lab-types'), 'lab-types.json'),
  writeTypes(root, join(target, 'runner/types')),
]);
await writeNotices(root, target, [...programs, ...plugin, lab]);
