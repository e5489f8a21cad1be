// Leads from the service's own files: those that its error names, strays among its data, and settings that peers lack.
import { posix } from 'node:path';
import { isBelow } from '../compare/context.ts';
import { findPaths } from '../compare/guards.ts';
import { keyOf, parseStatements } from '../compare/statements.ts';
import { groupBy, mentions } from '../model/change.ts';
import { isSecretPath, maskLine, quoteBytes } from '../model/mask.ts';
import { type FileEntry, listFacts } from '../model/snapshot.ts';
import { type Lead, strengths } from './lead.ts';
import type { Scene } from './scene.ts';
import type { HostState } from './state.ts';
import { formatClock, joinNames } from './words.ts';

export function listFileLeads(
  scene: Scene,
  state: HostState,
  scenes: readonly Scene[],
): readonly Lead[] {
  return [...findNamedFiles(scene, state), ...findStrays(scene), ...findOddSettings(scene, scenes)];
}

function describeFile(
  path: string,
  { user, group, mode, changedAt }: FileEntry,
  now: number,
): string {
  return `${quoteBytes(path)} has the owner ${user}:${group} and the mode ${mode}, and last changed at ${formatClock(changedAt, now)}`;
}

/** Finds the file that an error about access names, or the folder above it that shuts the service out. */
function findNamedFiles({ host, now }: Scene, { lastError = '' }: HostState): readonly Lead[] {
  if (!/EACCES|EPERM|permission|not permitted/i.test(lastError)) return [];
  const paths = findPaths(lastError).filter((path) => now.files.has(path));
  return paths.slice(0, 1).flatMap((path): readonly Lead[] => {
    const file = now.files.get(path);
    if (file === undefined) return [];
    const text = describeFile(path, file, now.at);
    return [
      {
        hosts: [host],
        label: 'File',
        object: path,
        text,
        details: [],
        strength: strengths.faint,
        subject: 'difference',
      },
    ];
  });
}

/** Files among the data of a kind that the last healthy state did not have there, such as a dump or `*.gz`. */
function findStrays({ host, now, records, context }: Scene): readonly Lead[] {
  const [record] = records;
  if (record === undefined) return [];
  const listData = (files: ReadonlyMap<string, FileEntry>) =>
    [...files].filter(
      ([path, { type }]) => type === 'f' && context.data.some((folder) => isBelow(path, folder)),
    );
  const nameKind = (path: string) => path.replace(/[\da-f]{8,}|\d+/g, '');
  const known = new Set(listData(record.files).map(([path]) => nameKind(path)));
  const owners = new Set(listData(record.files).map(([, { user }]) => user));
  const knownFolders = new Set(listData(record.files).map(([path]) => posix.dirname(path)));
  const strays = listData(now.files).filter(
    ([path, { user }]) =>
      !known.has(nameKind(path)) && (knownFolders.has(posix.dirname(path)) || !owners.has(user)),
  );
  return [...groupBy(strays, ([path]) => posix.dirname(path))].map(([folder, all]) => {
    const [[path, { user, changedAt }]] = all;
    const more = all.length > 1 ? ` and ${all.length - 1} more` : '';
    return {
      hosts: [host],
      label: 'New files',
      object: folder,
      text: quoteBytes(
        `${formatClock(changedAt, now.at)} ${path}${more}, of a kind that was not there before (owner ${user})`,
      ),
      details: [],
      strength: mentions(context.error, folder) ? strengths.fitting : strengths.faint,
      subject: 'difference',
    };
  });
}

/** Finds a file system that holds a file of the service on all peers, and that this host does not have. */
export function findMissingMounts(scene: Scene, scenes: readonly Scene[]): readonly Lead[] {
  const listMounts = ({ now }: Scene) =>
    listFacts(now, 'mount').map((line) => line.replace(/ .*/, ''));
  const peers = scenes.filter((other) => other !== scene);
  const [first] = peers;
  if (first === undefined) return [];
  const { used } = scene.context;
  return listMounts(first)
    .filter(
      (path) =>
        !listMounts(scene).includes(path) && peers.every((peer) => listMounts(peer).includes(path)),
    )
    .filter((path) => used.some((one) => isBelow(one, path) && !scene.now.files.has(one)))
    .map((path) => ({
      hosts: [scene.host],
      label: 'Differs',
      object: quoteBytes(path),
      text: quoteBytes(
        `${path} has files of the service on ${joinNames(peers.map(({ host }) => host))}, and is not mounted here`,
      ),
      details: [],
      strength: strengths.direct,
      subject: 'mount',
    }));
}

/** Returns the service's settings by name, without the host's own name and addresses. Limits in units differ with the hardware. */
function readSettings({
  host,
  now,
  addresses,
  context,
}: Scene): ReadonlyMap<string, { path: string; line: string; value: string }> {
  const ownNames = [host, ...listFacts(now, 'hostname'), ...addresses];
  const entries = context.config
    .filter((path) => !isSecretPath(path) && !path.includes('/systemd/'))
    .flatMap((path) =>
      parseStatements(now.files.get(path)?.text ?? '', true)
        .filter(({ kind }) => kind === 'setting')
        .map((statement) => {
          const value = ownNames.reduce((rest, name) => rest.replaceAll(name, ''), statement.value);
          return [
            keyOf(statement),
            { path, value, line: `${statement.name} = ${statement.value}` },
          ] as const;
        }),
    );
  return new Map(entries);
}

/** Hosts differ on purpose, so a difference is faint unless the error names it. It is never a reason to copy a value. */
function findOddSettings(scene: Scene, scenes: readonly Scene[]): readonly Lead[] {
  const peers = scenes.filter((other) => other !== scene && other.isHealthy);
  // Of two healthy hosts that differ, neither is the odd one.
  if (peers.length < (scene.isHealthy ? 2 : 1)) return [];
  const theirs = peers.map(readSettings);
  const odd = [...readSettings(scene)].filter(([key, { value }]) => {
    const values = new Set(theirs.map((settings) => settings.get(key)?.value));
    return values.size === 1 && !values.has(value);
  });
  return [...groupBy(odd, ([, { path }]) => path)].map(([path, all]) => ({
    hosts: [scene.host],
    label: 'Differs',
    object: path,
    identity: `${path} on ${scene.host}`,
    text: quoteBytes(
      `${path}, unlike on ${joinNames(peers.map(({ host }) => host))}: ${all.map(([, { line }]) => maskLine(line)).join('; ')}`,
    ),
    details: [],
    strength: all.some(([key]) => mentions(scene.context.error, key))
      ? strengths.tied
      : strengths.faint,
    subject: 'difference',
  }));
}
