// A read-only layer with more packages, on top of the Debian layer. It is built once and cached.
import { copyFileSync, existsSync, mkdirSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { scriptPath } from '../location.ts';
import { digestFile } from '../system/digest.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';
import { hashOf } from './debian.ts';
import { describeUnfitFolder, isOnOverlay } from './disk-folder.ts';

/** Where apt finds local packages. The script empties it. */
const localFolder = '/var/cache/apt/local';

/** Returns the layers of a machine, the upper one first. `packages`: names, `NAME=VERSION`, and absolute paths of files. */
export async function providePackages(
  debian: string,
  packages: readonly string[],
  onBuild: () => void,
): Promise<readonly string[]> {
  if (packages.length === 0) return [debian];
  const script = scriptPath('install-packages.sh');
  const wanted = await Promise.all(
    packages.map(async (each) =>
      isAbsolute(each) ? `${localFolder}/${await digestFile(each)}.deb` : each,
    ),
  );
  const key = [basename(debian), ...wanted.toSorted(), readFileSync(script, 'utf8')];
  const target = join(dirname(debian), `packages-${hashOf(key.join('\n'))}`);
  if (existsSync(target)) return [target, debian];
  if (isOnOverlay(target))
    throw new LabError(
      'image-failed',
      `Cannot install packages on machines: ${describeUnfitFolder(dirname(target), 'RUNBOOK_LAB_CACHE')}`,
    );
  onBuild();
  const alone = [
    'flock',
    '--no-fork',
    `${target}.lock`,
    'unshare',
    '--mount',
    '--pid',
    '--kill-child',
  ];
  using local = mkdtempDisposableSync(`${target}.local-`);
  mkdirSync(local.path + localFolder, { recursive: true });
  for (const [index, each] of packages.entries())
    if (isAbsolute(each)) copyFileSync(each, local.path + wanted[index]);
  const args = [`${debian}:${local.path}`, target, '--allow-downgrades', ...wanted];
  const { failed, stdout, stderr } = await attempt([...alone, 'sh', script, ...args], {
    timeoutMs: 1_800_000,
  });
  if (!failed) return [target, debian];
  throw new LabError(
    'image-failed',
    `Could not install ${packages.join(', ')}`,
    explainFailure(stdout, stderr),
  );
}

function explainFailure(stdout: string, stderr: string): readonly string[] {
  // apt prints unmet dependencies, and the errors of a package's scripts, on stdout.
  const reasons =
    stdout.match(/^.*(?:Depends|Breaks|Conflicts): .*|^.*\ndpkg: error.*\n.*/gm) ?? [];
  const hint = /Version '.*' for '.*' was not found/.test(stderr)
    ? ["Debian's servers keep only recent versions: for another, list its .deb file"]
    : [];
  return [...reasons.flatMap(lastLines), ...lastLines(stderr), ...hint];
}
