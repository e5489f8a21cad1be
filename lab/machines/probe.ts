// Detects whether this system can run test machines, by trying as much as is quick.
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { join } from 'node:path';
import {
  adviseContainer,
  adviseInstall,
  isInstalled,
  type Program,
} from '../system/install-advice.ts';
import { attempt } from '../system/run.ts';
import { type DebianImage, layerOf } from './debian.ts';
import { describeUnfitFolder, isOnOverlay } from './disk-folder.ts';

const timeoutMs = 10_000;

const exitCodes = { disk: 90, groups: 91 } as const;

const trial = `cd "$1" && mkdir lower upper work root
mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
ip netns add trial
ip link add bridge0 type bridge
mount -t overlay trial -o lowerdir=lower,upperdir=upper,workdir=work root || exit ${exitCodes.disk}
for tree in /sys/fs/cgroup/systemd /sys/fs/cgroup/unified /sys/fs/cgroup; do
  [ ! -e "$tree/cgroup.procs" ] || [ -w "$tree" ] || exit ${exitCodes.groups}
done`;

/**
 * Undefined if machines work, otherwise one line with the reason and its cure. `home`: where the machines' disks will
 * be stored. `variable`: what the user can set to move it.
 */
export async function probeMachines(
  home: string,
  image: DebianImage,
  variable = 'RUNBOOK_LAB_HOME',
): Promise<string | undefined> {
  if (process.platform !== 'linux') return `they need Linux: ${adviseContainer()}`;
  const needed: Program[] = ['systemd-nspawn', 'ip', 'nsenter', 'ssh-keygen'];
  if (!existsSync(layerOf(image))) needed.push('mmdebstrap', 'flock');
  const missing = needed.filter((program) => !isInstalled(program));
  const advice = adviseInstall(isInstalled('nft') ? missing : [...missing, 'nft']);
  const lack = missing[0] && `\`${missing[0]}\` is not installed: ${advice}`;
  if (process.getuid?.() !== 0)
    return `only root can start them: ${adviseContainer()}, or \`sudo env "PATH=$PATH"\`${lack ? `. For sudo, ${lack}` : ''}`;
  // No package helps a root without these rights.
  if ((await attempt(['unshare', '--mount', '--net', 'true'], { timeoutMs })).exitCode === 1)
    return `root may not create namespaces here: in a container, start it with \`--privileged\` and volumes for \`${home}\` and \`${image.cache}\`; or, on its host, ${adviseContainer()}`;
  return lack ?? (await tryMachine(home, variable));
}

async function tryMachine(home: string, variable: string): Promise<string | undefined> {
  using folder = mkdtempDisposableSync(join(home, '.trial-'));
  const args = ['unshare', '--mount', '--net', 'sh', '-ec', trial, 'sh', folder.path];
  const { failed, exitCode, stderr } = await attempt(args, { timeoutMs });
  if (!failed) return undefined;
  if (exitCode === exitCodes.groups)
    return 'the control groups are read-only: a container needs `--privileged`, and without root also cgroup v2 and a login session of systemd';
  const error = stderr.trim().split('\n')[0] || `the trial ended with ${exitCode}`;
  if (exitCode !== exitCodes.disk) return `${error}; a container needs \`--privileged\``;
  return describeUnfitFolder(home, variable, isOnOverlay(home) ? undefined : error);
}
