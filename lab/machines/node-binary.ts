// The Node of the test machines. It must be one file that runs on their Debian, which a distribution's own is not.
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdtempDisposableSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';
import { readNodeLicense } from './node-license.ts';

const downloadedVersion = '26.15.1';

/** Puts it into `folder` once, beside its `.LICENSE`; layers link to this copy. `debian`: the layer on which it has to run. */
export async function provideNode(folder: string, debian: string): Promise<string> {
  const isOwn = await runsOn(debian, process.execPath);
  const version = isOwn ? process.versions.node : downloadedVersion;
  const kept = join(folder, `node-v${version}-${process.arch}`);
  if ([kept, `${kept}.LICENSE`].every(existsSync) && (await runsOn(debian, kept))) return kept;
  using draft = mkdtempDisposableSync(`${kept}.`);
  if (isOwn) {
    copyFileSync(process.execPath, join(draft.path, 'node'));
    writeFileSync(join(draft.path, 'LICENSE'), readNodeLicense());
  } else await downloadNode(draft.path);
  chmodSync(join(draft.path, 'node'), 0o755);
  renameSync(join(draft.path, 'LICENSE'), `${kept}.LICENSE`);
  renameSync(join(draft.path, 'node'), kept);
  return kept;
}

async function runsOn(debian: string, node: string): Promise<boolean> {
  const script =
    'mount --bind "$1" "$0/usr/bin/false" && exec chroot "$0" /usr/bin/false --version';
  const args = ['unshare', '--mount', 'sh', '-c', script, debian, node];
  return !(await attempt(args, { timeoutMs: 60_000 })).failed;
}

async function downloadNode(folder: string): Promise<void> {
  const name = `node-linux-${process.arch}@${downloadedVersion}`;
  process.stderr.write(
    `${process.execPath} needs libraries that the test machines lack, so npm downloads ${name} for them; this happens once\n`,
  );
  const script = `npm pack --ignore-scripts --loglevel=error --cache "$0/cache" --pack-destination "$0" "$1"
tar --directory "$0" --no-same-owner --transform 's|.*/||' -xzf "$0"/*.tgz package/bin/node package/LICENSE`;
  const { failed, stderr } = await attempt(['sh', '-ec', script, folder, name], {
    timeoutMs: 600_000,
  });
  if (!failed) return;
  throw new LabError('image-failed', `Could not download ${name}`, [
    ...lastLines(stderr),
    'Let root use npm, or run this with an official build of Node, such as nvm installs.',
  ]);
}
