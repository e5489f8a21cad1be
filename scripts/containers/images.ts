// Builds the shipped Containerfile without a network: on a base of Debian and this Node, and from npm's cache.
import { existsSync, mkdirSync, realpathSync, renameSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import { hashOf, layersFolder, type Sandbox, startSandbox } from '../../lab/index.ts';

const root = resolve(import.meta.dirname, '../..');
const store = join(layersFolder(), `images-${hashOf(root + process.version)}`);

/** Where `build-images.sh pods` puts its archive. */
export const podImages = join(store, 'pods');

/** Returns a sandbox whose Podman has the images. The checkout is at `/source`. */
export async function buildImages(
  use: 'pods' | 'compose',
  onStage: (stage: string) => void,
): Promise<Sandbox> {
  mkdirSync(podImages, { recursive: true });
  const debian = join(store, 'debian-base.tar');
  if (!existsSync(debian)) {
    onStage('building the base image');
    const without = ['doc', 'man', 'locale'].map(
      (name) => `--dpkgopt=path-exclude=/usr/share/${name}/*`,
    );
    const draft = join(store, `${process.pid}.tar`);
    // In its own namespaces and in memory, so that an interrupted build leaves no mount and no tree on the host.
    const isolated = ['--mount', '--pid', '--kill-child', '--mount-proc', 'sh', '-c'];
    const script =
      'mount -t tmpfs tmpfs "$TMPDIR" && exec mmdebstrap --variant=apt --include=libatomic1 "$@"';
    const options = { stdin: 'ignore', killSignal: 'SIGKILL', env: { TMPDIR: podImages } } as const;
    await execa(options)`unshare ${isolated} ${script} sh ${without} bookworm ${draft}`;
    renameSync(draft, debian);
  }
  const setting = async (name: string) => (await execa`npm config get ${name}`).stdout;
  const npm = realpathSync((await execa`which npm`).stdout);
  const registry = await setting('registry');
  const sandbox = await startSandbox(
    [
      ['rw', '/store', store],
      ['ro', '/source', root],
      ['ro', '/opt/node', dirname(process.execPath)],
      ['ro', '/opt/npm', resolve(npm, '../..')],
      ['ro', '/opt/npm-cache', await setting('cache')],
    ],
    onStage,
  );
  try {
    await lockStore(sandbox, onStage);
    onStage('building the images');
    await sandbox.run(['bash', '/source/scripts/containers/build-images.sh', use, registry]);
    return sandbox;
  } catch (error) {
    await sandbox.stop();
    throw error;
  }
}

/** A build removes every container in the store, so the lock lasts as long as the sandbox that may use them. */
async function lockStore({ run }: Sandbox, onStage: (stage: string) => void): Promise<void> {
  const isTaken = (await run(['sh', '-c', 'flock --nonblock /store true || echo taken'])) !== '';
  if (isTaken) onStage('waiting for another run that uses the images of this checkout');
  // The paused process inherits the lock.
  await run(['flock', '/store', 'sh', '-c', 'setsid --fork sleep infinity >/dev/null 2>&1']);
}
