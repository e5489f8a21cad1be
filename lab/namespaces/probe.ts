// Detects whether this machine allows namespaces, by trying: a container may forbid any of the steps.

import { existsSync, readFileSync } from 'node:fs';
import { sandboxFlags } from '../hosts/sandbox.ts';
import { packageFolder, scriptPath } from '../location.ts';
import { LabError } from '../system/error.ts';
import { adviseContainer, adviseInstall, isInstalled } from '../system/install-advice.ts';
import { attempt } from '../system/run.ts';
import { openPrivateFolders } from './private-folders.ts';
import { withoutMounting } from './privileges.ts';

/** The steps that a lab needs, run in a temporary namespace. */
const trial = [
  'mount -t proc proc /proc',
  'mount --bind /etc/hosts /etc/hosts',
  `${withoutMounting} true`,
  'ip link add bridge0 type bridge',
  'ip link add pair0 type veth peer name pair1',
].join(' && ');

const appArmorFile = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';

/** Undefined if namespaces work, otherwise one line with the reason and its cure. */
export async function whyNoNamespaces(): Promise<string | undefined> {
  if (process.platform !== 'linux') return `${process.platform} has none`;
  const missing = (['ip', 'nsenter'] as const).filter((program) => !isInstalled(program));
  if (missing.length > 0) return `\`${missing[0]}\` is not installed: ${adviseInstall(missing)}`;
  const opener = openPrivateFolders();
  const users = scriptPath('users.sh', 'namespaces');
  const args = ['sh', users, '--uts', ...sandboxFlags, 'sh', '-c', trial];
  const { exitCode: code, stderr: err } = await attempt([...opener, ...args], {
    timeoutMs: 10_000,
  });
  if (code === 0) return undefined;
  // Loopback is no way out here: its hosts would be the real root.
  if (opener.length > 0 && err.includes(users))
    throw new LabError(
      'private-files',
      `In namespaces, root cannot read the private files in \`${packageFolder()}\``,
    );
  return `${err.trim().split('\n')[0] || `the trial ended with ${code}`}; ${adviseNamespaces()}`;
}

function adviseNamespaces(): string {
  if (existsSync(appArmorFile) && readFileSync(appArmorFile, 'utf8').trim() === '1')
    return `AppArmor restricts them: ${adviseContainer()}, or allow them for all users with \`sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0\``;
  return 'a container needs `--privileged`, and a host `user.max_user_namespaces` above 0';
}

/** Undefined unless `nft` refuses both kinds of tables that can cut a link. A missing `nft` is named when it is needed. */
export async function whyNoPacketFilter(): Promise<string | undefined> {
  if (!isInstalled('nft')) return undefined;
  const script = `nft --check 'table bridge trial { chain pass { type filter hook forward priority 0; }; }' ||
nft --check 'table netdev trial { chain pass { type filter hook ingress device lo priority 0; }; }' || echo refused`;
  const args = ['unshare', '--user', '--map-root-user', '--net', 'sh', '-c', script];
  const { stdout } = await attempt(args, { timeoutMs: 10_000 });
  return stdout === 'refused\n'
    ? 'network faults need a kernel with CONFIG_NF_TABLES_BRIDGE or CONFIG_NF_TABLES_NETDEV'
    : undefined;
}
