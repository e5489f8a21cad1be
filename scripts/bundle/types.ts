// Generates the type declarations of the runner's library, or of the plugin.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

export async function writeTypes(
  root: string,
  target: string,
  project = 'types.json',
): Promise<void> {
  await promisify(execFile)(
    process.execPath,
    [
      join(root, 'node_modules/typescript/bin/tsc'),
      '--project',
      `scripts/bundle/${project}`,
      '--outDir',
      target,
    ],
    { cwd: root },
  );
}
