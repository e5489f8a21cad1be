// The programs that run containers. They are downloaded once, into the cache; nothing is installed on the host.
import { join } from 'node:path';
import { hashOf, provideDebian } from '../machines/debian.ts';
import { providePackages } from '../machines/packages.ts';
import { layersFolder } from '../state/labs.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';

const fromDebian = [
  ...[
    'containerd',
    'runc',
    'containernetworking-plugins',
    'iptables',
    'catatonit',
    'busybox-static',
  ],
  ...['podman', 'netavark', 'aardvark-dns', 'prometheus-node-exporter'],
];
const fromCondaForge = [
  ...['server', 'node', 'client'].map((part) => `kubernetes-${part}=1.34.3`),
  ...['etcd=3.4.16', 'coredns=1.8.4', 'docker-compose=5.5.1'],
];

/** Undefined if this system can run a sandbox. */
export async function whyNoContainers(): Promise<string | undefined> {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'it needs root on Linux';
  for (const program of ['mmdebstrap', 'micromamba'])
    if ((await attempt(['sh', '-c', 'command -v "$0"', program])).failed)
      return `\`${program}\` is not installed`;
  const trial = ['unshare', '--mount', '--net', '--cgroup', 'test', '-w', '/sys/fs/cgroup'];
  return (await attempt(trial)).failed ? 'namespaces or control groups are not allowed' : undefined;
}

export async function providePrograms(onStage: (stage: string) => void) {
  const cache = layersFolder();
  const debian = await provideDebian({ cache, suite: 'bookworm', packages: [] }, (stage) =>
    onStage(stage ?? 'building the Debian image'),
  );
  const layers = await providePackages(debian, fromDebian, () =>
    onStage('downloading containerd, Podman and Kubernetes'),
  );
  const programs = join(cache, `programs-${hashOf(fromCondaForge.join())}`);
  const install = `[ ! -e "$0/complete" ] || exit 0
rm -rf "$0"
HOME="$0.home" micromamba create --yes --quiet --root-prefix "$0.home" --prefix "$0" --override-channels --channel conda-forge "$@"
rm -rf "$0.home"
touch "$0/complete"`;
  const { failed, stderr } = await attempt(
    ['flock', `${programs}.lock`, 'sh', '-ec', install, programs, ...fromCondaForge],
    { timeoutMs: 1_800_000 },
  );
  if (!failed) return { layers, programs };
  throw new LabError('image-failed', 'Could not download Kubernetes', lastLines(stderr));
}
