// Detects whether this system can run test machines, by trying as much as is quick.
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../system/run.ts';
import { type DebianImage, layerOf } from './debian.ts';

const timeoutMs = 10_000;

const trial = `cd "$1" && mkdir lower upper work root
mount -t overlay trial -o lowerdir=lower,upperdir=upper,workdir=work root
mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
ip netns add trial
ip link add bridge0 type bridge`;

/** Undefined if machines work, otherwise the reason why not. `home`: where the machines' disks will be stored. */
export async function probeMachines(home: string, image: DebianImage): Promise<string | undefined> {
  if (process.platform !== 'linux') return `${process.platform} has none`;
  if (process.getuid?.() !== 0) return 'only root can start them';
  const needed = ['systemd-nspawn', ...(existsSync(layerOf(image)) ? [] : ['mmdebstrap', 'flock'])];
  const look = `for program; do command -v "$program" >/dev/null || echo "$program"; done`;
  const missing = await attempt(['sh', '-c', look, 'sh', ...needed], { timeoutMs });
  if (missing.failed) return '`sh` is not in PATH';
  const [first] = missing.stdout.split('\n');
  if (first) return `\`${first}\` is not installed`;
  const folder = mkdtempSync(join(home, '.trial-'));
  try {
    const args = ['unshare', '--mount', '--net', 'sh', '-ec', trial, 'sh', folder];
    const { failed, exitCode, stderr } = await attempt(args, { timeoutMs });
    return failed ? stderr.trim().split('\n')[0] || `the trial ended with ${exitCode}` : undefined;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
