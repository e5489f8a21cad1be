// The read-only Debian layer below all machines. It is built once and cached.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { scriptPath } from '../location.ts';
import { LabError, lastLines } from '../system/error.ts';
import { loadExeca } from '../system/run.ts';
import type { Machine } from './machine.ts';

export type DebianImage = {
  /** The folder with the cached layers. */
  readonly cache: string;
  readonly suite: string;
  /** In addition to those that every machine has. */
  readonly packages: readonly string[];
};

/** What the lab itself needs on a machine, and the tools that an operator expects there. */
const basePackages = [
  ...['systemd-sysv', 'dbus', 'openssh-server', 'openssh-client', 'sudo', 'cron', 'curl', 'jq'],
  ...['iproute2', 'nftables', 'procps', 'ca-certificates', 'bsdextrautils'],
  // The official builds of Node need it.
  'libatomic1',
  ...['prometheus', 'prometheus-alertmanager', 'prometheus-blackbox-exporter'],
];

export function layerOf({ cache, suite, packages }: DebianImage): string {
  const script = readFileSync(scriptPath('build-debian.sh'), 'utf8');
  return join(cache, `debian-${hashOf([suite, ...basePackages, ...packages, script].join('\n'))}`);
}

/** Returns the layer's folder. Building it takes minutes; `onStage` is called first without a stage, then with each. */
export async function provideDebian(
  image: DebianImage,
  onStage: (stage?: string) => void,
): Promise<string> {
  const target = layerOf(image);
  if (existsSync(target)) return target;
  mkdirSync(image.cache, { recursive: true, mode: 0o700 });
  onStage();
  const packages = [...basePackages, ...image.packages].join();
  // In its own mount namespace, so that an interrupted build leaves no mount on the host.
  const args = [
    ...['--mount', 'flock'],
    `${target}.lock`,
    'sh',
    scriptPath('build-debian.sh'),
    target,
    image.suite,
    packages,
  ];
  const execa = await loadExeca();
  const build = execa('unshare', args, { stdin: 'ignore', stdout: 'ignore', reject: false });
  for await (const line of build.iterable({ from: 'stderr' })) {
    // mmdebstrap announces each of its stages like this.
    const stage = /^I: (\w+ing .+)\.\.\.$/.exec(line)?.[1];
    if (stage !== undefined) onStage(stage);
  }
  const { failed, stderr } = await build;
  if (!failed) return target;
  const message = 'Could not build the Debian image for the test machines';
  throw new LabError('image-failed', message, lastLines(stderr));
}

/** Names a layer after its content. */
export function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

/** Switches on what the image leaves out for a fast boot: /etc/fstab, and logind when `systemctl reboot` calls it. */
export function allowReboots({ root }: Machine): void {
  const masks = [
    'system-generators/systemd-fstab-generator',
    'system/systemd-logind.service',
    'system/dbus-org.freedesktop.login1.service',
  ];
  for (const mask of masks) rmSync(join(root, 'etc/systemd', mask));
  symlinkSync(
    '/dev/null',
    join(root, 'etc/systemd/system/multi-user.target.wants/systemd-logind.service'),
  );
}
