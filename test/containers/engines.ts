// Debian's Docker and Podman in a sandbox, with a base image that is made here, and a route to the package mirrors.
import { once } from 'node:events';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { hashOf, layersFolder, provideDebian, scriptPath } from '../../lab/index.ts';
import { providePackages } from '../../lab/machines/packages.ts';

const packages = [
  'docker.io',
  'docker-cli',
  'passt',
  'podman',
  'crun',
  'uidmap',
  'slirp4netns',
  'catatonit',
  'git',
];

/** It trusts the certificate authorities of this host, as a company's own base would. */
const buildBase = `mount -t tmpfs tmpfs /mnt
mmdebstrap --variant=apt --include=libatomic1 --dpkgopt=force-unsafe-io trixie /mnt/root
cd /mnt/root/usr/local
cp "$1" bin/node
mkdir -p lib/node_modules && cp -rL "$2" lib/node_modules/npm
for name in npm npx; do ln -s "../lib/node_modules/npm/bin/$name-cli.js" "bin/$name"; done
cp /etc/ssl/certs/ca-certificates.crt etc/
printf 'cafile=/usr/local/etc/ca-certificates.crt\\nregistry=%s\\n' "$(npm config get registry)" >etc/npmrc
tar -C /mnt/root --exclude='./dev/*' -cf "$0.new" . && mv "$0.new" "$0"`;

async function provideBase(): Promise<string> {
  const folder = join(layersFolder(), `outer-base-${hashOf(buildBase + process.version)}`);
  const archive = join(folder, 'base.tar');
  mkdirSync(folder, { recursive: true });
  const npm = resolve(realpathSync((await execa`which npm`).stdout), '../..');
  if (!existsSync(archive))
    await execa({
      stdin: 'ignore',
    })`unshare --mount sh -ec ${buildBase} ${archive} ${process.execPath} ${npm}`;
  const upstream = '/run/systemd/resolve/resolv.conf';
  copyFileSync(existsSync(upstream) ? upstream : '/etc/resolv.conf', join(folder, 'resolv.conf'));
  return folder;
}

export type Engines = {
  /** Runs a script as an ordinary user in a private home. The checkout is at /source, the base in /opt/base. */
  readonly run: (
    engine: string,
    script: string,
  ) => Promise<{ exitCode?: number; stdout: string; stderr: string; all: string }>;
  readonly stop: () => Promise<void>;
};

export async function startEngines(): Promise<Engines> {
  const image = { cache: layersFolder(), suite: 'trixie', packages: [] };
  const layers = await providePackages(await provideDebian(image, () => {}), packages, () => {});
  const env = {
    PATH: '/usr/sbin:/usr/bin',
    LAB_LAYERS: layers.join(':'),
    LAB_MOUNTS: `ro /source ${resolve(import.meta.dirname, '../..')}\nro /opt/base ${await provideBase()}`,
  };
  const folder = mkdtempSync(join(tmpdir(), 'engines-'));
  const isolate = scriptPath('isolate.sh', 'containers');
  const start = execa({ env, extendEnv: false });
  const first = start`bash ${isolate} start ${folder} catatonit -- bash /source/test/containers/engines.sh`;
  await Promise.race([once(first.stdout, 'data'), first]);
  const pid = readFileSync(join(folder, 'pid'), 'utf8').trim();
  // An ordinary process that ends with the sandbox, so the real host gets no interface and no packet filter.
  const route = start({
    reject: false,
  })`nsenter --target ${pid} --mount --pid slirp4netns --configure --disable-host-loopback --cidr 10.0.9.0/24 1 tap0`;
  return {
    run: (engine, script) =>
      execa({
        reject: false,
        stdin: 'ignore',
        all: true,
      })`bash ${isolate} enter ${folder} /usr/local/bin/as-user ${engine} bash -ec ${script}`,
    stop: async () => {
      first.stdin.end();
      await Promise.all([first, route]);
    },
  };
}
