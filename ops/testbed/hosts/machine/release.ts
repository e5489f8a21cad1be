// Builds an Engram release as it is installed on a host: a self-contained folder per release, and its archive.
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  cpSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Failure } from '../../../cli/failure.ts';
import { mainProgram } from '../../../location.ts';
import { programs } from '../../state/layout.ts';
import { writeOperatorFiles } from './operator-files.ts';

export type ReleaseOptions = {
  readonly version: string;
  /** The Node binary to use, on the same file system as the target folder. */
  readonly node: string;
};

/** Writes the release to `FOLDER/VERSION`. */
export function writeRelease(folder: string, { version, node }: ReleaseOptions): void {
  const root = join(folder, version);
  const lib = join(root, 'lib');
  const bundles = bundleFolder();
  mkdirSync(join(lib, 'build'), { recursive: true });
  for (const name of bundleFiles()) copyFileSync(join(bundles, name), join(lib, 'build', name));
  linkSync(node, join(lib, 'node'));
  cpSync(programs.releases, join(lib, 'ops/releases'), { recursive: true });
  for (const name of ['engram', 'engram-ops']) {
    const text = `#!/bin/sh
here=$(readlink -f "$0")
here=\${here%/*}/lib
export ENGRAM_RELEASE=${version}
exec "$here/node" "$here/build/${name}.cjs" "$@"
`;
    writeFileSync(join(root, name), text, { mode: 0o755 });
  }
  writeOperatorFiles(root, bundles);
  copyFileSync(`${node}.LICENSE`, join(root, 'licenses/NODE-LICENSE'));
  copyFileSync(programs.unit, join(root, 'engram.service'));
  writeFileSync(join(root, 'SHA256SUMS'), sumsOf(root, version));
}

/** Checksums for `sha256sum --check`, with paths relative to the folder of the releases. */
function sumsOf(root: string, version: string): string {
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((path) => `${hashOfFile(path)}  ${version}${path.slice(root.length)}\n`)
    .join('');
}

const known = new Map<string, string>();

function hashOfFile(path: string): string {
  // The Node binary is large and equal in all releases, so it is hashed only once.
  const name = basename(path) === 'node' ? 'node' : path;
  const hash = known.get(name) ?? createHash('sha256').update(readFileSync(path)).digest('hex');
  known.set(name, hash);
  return hash;
}

/** The folder of the running bundle. Throws a Failure if the program runs from its sources. */
export function bundleFolder(): string {
  if (!mainProgram.endsWith('.ts')) return dirname(mainProgram);
  throw new Failure(
    'could-not',
    'Hosts get the bundled programs, and these are older than their sources',
    { hint: 'run `sh scripts/set-up.sh run`, then the command again' },
  );
}

export function bundleFiles(): readonly string[] {
  return readdirSync(bundleFolder()).filter(
    (name) => name.endsWith('.cjs') && !name.startsWith('runbook-'),
  );
}
