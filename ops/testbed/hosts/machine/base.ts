// The base image of all test machines: two read-only layers, Debian and the Engram installation, which are built once
// and cached.
import { randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import {
  type DebianImage,
  describeUnfitFolder,
  hashOf,
  isOnOverlay,
  probeMachines,
  provideDebian,
  provideNode,
  useSystemDefaults,
} from '../../../../lab/index.ts';
import { Failure } from '../../../cli/failure.ts';
import { runProgram } from '../../../cli/run-program.ts';
import { asFailure } from '../../state/lab-failure.ts';
import { programs } from '../../state/layout.ts';
import { knownReleases } from '../../state/releases.ts';
import type { Base } from '../../state/spec.ts';
import { listOperatorSources } from './operator-files.ts';
import { bundleFiles, bundleFolder, writeRelease } from './release.ts';

/** Layers with programs that were not used for this long are removed. No cluster lives longer than a week. */
const keptMs = 8 * 24 * 3_600_000;

function debianImage(): DebianImage {
  const cache = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return { cache: join(cache, 'engram-ops', 'machines'), suite: 'bookworm', packages: [] };
}

/** Undefined if machines work, otherwise the reason and its cure. `home`: where their disks will be stored. */
export async function whyNoMachines(home: string): Promise<string | undefined> {
  const image = debianImage();
  const why = await probeMachines(home, image, 'ENGRAM_OPS_HOME');
  if (why !== undefined || !isOnOverlay(image.cache)) return why;
  return describeUnfitFolder(image.cache, 'XDG_CACHE_HOME');
}

/** Builds the missing layers. Takes minutes on first use, and prints its progress then. */
export async function provideBase(): Promise<Base> {
  useSystemDefaults();
  const image = debianImage();
  const began = performance.now();
  const debian = await provideDebian(image, (stage) => {
    const seconds = String(Math.round((performance.now() - began) / 1_000)).padStart(4);
    process.stderr.write(
      stage === undefined
        ? 'engram-ops: building the Debian image for the test machines; this happens once and takes about two minutes\n'
        : `${seconds} s  ${stage}\n`,
    );
  }).catch((error: unknown) => Promise.reject(asFailure(error)));
  return [await installPrograms(image.cache, debian), debian];
}

/** The layer with the Engram installation. Every build of Engram has its own. */
async function installPrograms(folder: string, debian: string): Promise<string> {
  const operator = listOperatorSources(bundleFolder());
  const source = [
    ...[process.version, basename(debian), ...knownReleases()],
    ...[programs.unit, programs.installEngram, programs.accounts].map((path) =>
      readFileSync(path, 'utf8'),
    ),
    ...bundleFiles().map((name) => hashOf(readFileSync(join(bundleFolder(), name), 'latin1'))),
    writeRelease.toString(),
    ...operator.texts,
    ...operator.files.map((path) => `${basename(path)} ${readFileSync(path, 'latin1')}`),
  ];
  const target = join(folder, `engram-${hashOf(source.join('\n'))}`);
  if (existsSync(target)) {
    utimesSync(target, new Date(), new Date());
    return target;
  }
  const draft = `${target}.${randomUUID()}`;
  const node = await provideNode(folder, debian).catch((error: unknown) =>
    Promise.reject(asFailure(error)),
  );
  for (const version of knownReleases())
    writeRelease(join(draft, 'opt/engram/releases'), { version, node });
  await runInstaller(['unshare', '--mount', 'sh', programs.installEngram, debian, draft]);
  try {
    renameSync(draft, target);
  } catch (error) {
    // Another process has built the same layer in the meantime.
    if (!existsSync(target)) throw error;
    rmSync(draft, { recursive: true });
  }
  removeUnused(folder, target);
  return target;
}

async function runInstaller(args: readonly string[]): Promise<void> {
  const { code, err } = await runProgram(args, process.env, 60_000);
  if (code === 0) return;
  throw new Failure('could-not', 'Could not install Engram on the test machines', {
    details: err.trim().split('\n').slice(-12),
    hint: 'use `--hosts namespaces`',
  });
}

/** The archive of a release and a file with its checksum. Created on first use. */
export async function provideArchive(
  version: string,
): Promise<readonly [archive: string, sums: string]> {
  const [engram] = await provideBase();
  const name = `engram-${version}.tar.gz`;
  const folder = join(`${engram}.archives`, version);
  const [archive, sums] = [join(folder, name), join(folder, 'SHA256SUMS')];
  if (existsSync(sums) && existsSync(archive)) return [archive, sums];
  mkdirSync(folder, { recursive: true });
  const releases = join(engram, 'opt/engram/releases');
  const script = `[ ! -e "$3" ] || exit 0
tar -C "$1" -c "$2" | gzip -1 >"$3.new"
printf '%s  %s\\n' "$(sha256sum <"$3.new" | cut -c 1-64)" "\${3##*/}" >"$4"
mv "$3.new" "$3"`;
  // Clusters that start together wait for the first, because packing takes seconds.
  const packed = await runProgram(
    ['flock', folder, 'sh', '-ec', script, 'sh', releases, version, archive, sums],
    process.env,
    120_000,
  );
  if (packed.code !== 0)
    throw new Failure('could-not', `Could not pack release ${version}`, { details: [packed.err] });
  return [archive, sums];
}

function removeUnused(folder: string, kept: string): void {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    if (!name.startsWith('engram-') || path === kept) continue;
    // The draft of a concurrent build can vanish between the listing and this call.
    const found = statSync(path, { throwIfNoEntry: false });
    if (found !== undefined && Date.now() - found.mtimeMs > keptMs)
      rmSync(path, { recursive: true, force: true });
  }
}
