// A read-only layer with more packages, on top of the Debian layer. It is built once and cached.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { scriptPath } from '../location.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';
import { hashOf } from './debian.ts';
import { describeUnfitFolder, isOnOverlay } from './disk-folder.ts';

/** Returns the layers of a machine, the upper one first. */
export async function providePackages(
  debian: string,
  packages: readonly string[],
  onBuild: () => void,
): Promise<readonly string[]> {
  if (packages.length === 0) return [debian];
  const script = scriptPath('install-packages.sh');
  const key = [basename(debian), ...packages.toSorted(), readFileSync(script, 'utf8')];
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
  const { failed, stderr } = await attempt([...alone, 'sh', script, debian, target, ...packages], {
    timeoutMs: 1_800_000,
  });
  if (!failed) return [target, debian];
  throw new LabError('image-failed', `Could not install ${packages.join(', ')}`, lastLines(stderr));
}
