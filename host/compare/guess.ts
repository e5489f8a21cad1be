// What can be said about a host without a record: from a healthy peer, the times of files and the package log.
// None of it shows that the host ever worked otherwise, so nothing of it is taken back.
import { posix } from 'node:path';
import { type Change, ties } from '../model/change.ts';
import type { Host } from '../model/host.ts';
import {
  daySeconds,
  type FileEntry,
  listFacts,
  type Snapshot,
  sumText,
} from '../model/snapshot.ts';
import { type Context, createContext, listAddresses, type Subject } from './context.ts';
import { classifyPath, isGenerated, isOwnSettings } from './paths.ts';
import { compareStates } from './states.ts';
import { describePackage } from './system.ts';

const recentSeconds = 7 * daySeconds;
const mostRecentFiles = 100;
/** Hosts differ for good reasons too. With this share of its tie, a merely different setting is not asked about. */
const peerShare = 0.6;
/** A fresh file that the service uses ranks above remote changes, but needs an error that names it. */
const usedFileTie = ties.remote + 10;
const remedy = { reason: 'the host has no record of a healthy state' };

function listOwnNames(snapshot: Snapshot): readonly string[] {
  return [...listFacts(snapshot, 'hostname'), ...listAddresses(snapshot).slice(0, 1)];
}

/** Returns a peer's state, without what differs between any two hosts. */
function adaptPeer(peer: Snapshot, now: Snapshot): Snapshot {
  const theirs = listOwnNames(peer);
  const ours = listOwnNames(now);
  const rename = (line: string) =>
    theirs.reduce((text, name, at) => text.replaceAll(name, ours[at] ?? name), line);
  const adaptLines = (lines: readonly string[], own: readonly string[]) =>
    lines.map((line) => (own.includes(rename(line)) ? rename(line) : line));

  const adaptFile = (path: string, file: FileEntry): FileEntry => {
    const own = now.files.get(path);
    if (own && own.changedAt < now.at - recentSeconds) return own;
    // A large file is known by SIZE@TIME, and each host has its own time.
    if (own && file.type === 'f' && file.content.split('@')[0] === own.content.split('@')[0])
      return { ...file, content: own.content };
    if (file.text === undefined || path === '/etc/hosts') return file;
    const text = adaptLines(file.text.split('\n'), own?.text?.split('\n') ?? []).join('\n');
    return { ...file, text, content: sumText(text) };
  };
  const files = new Map([...peer.files].map(([path, file]) => [path, adaptFile(path, file)]));

  const facts = new Map(peer.facts);
  for (const kind of ['route', 'sysctl'])
    facts.set(kind, adaptLines(listFacts(peer, kind), listFacts(now, kind)));
  for (const kind of ['hostname', 'address']) facts.set(kind, listFacts(now, kind));
  // Hosts may use different tools for the same openings.
  const barriers = listFacts(peer, 'firewall').filter((line) => !/accept/i.test(line));
  facts.set('firewall', barriers);
  return { ...peer, facts, files };
}

function listDifferences(context: Context, hasPeer: boolean): readonly Change[] {
  return compareStates(context).map((change) => {
    const explainsSickness = change.tie >= ties.likely && !context.isHealthy;
    return {
      ...change,
      what: hasPeer ? `${change.what}, compared with a peer` : change.what,
      isAboutAddresses: false,
      tie: explainsSickness ? change.tie : change.tie * peerShare,
      remedy,
    };
  });
}

/** Returns the links by the paths that they lead to. An error names a file as the service has opened it, which may be by a link. */
function groupLinks({ files }: Snapshot): ReadonlyMap<string, readonly string[]> {
  const links = [...files].flatMap(([link, { type }]) => (type === 'l' ? link : []));
  return Map.groupBy(links, (link) => posix.resolve(link, '..', files.get(link)?.content ?? ''));
}

function listRecentFiles(context: Context, known: readonly Change[]): readonly Change[] {
  const { now, used } = context;
  const links = groupLinks(now);
  return [...now.files]
    .filter(([, { changedAt, content }]) => changedAt > now.at - recentSeconds && content !== '-')
    .filter(([path]) => !isGenerated(path) && !known.some((change) => change.path === path))
    .sort(([, left], [, right]) => right.changedAt - left.changedAt)
    .slice(0, mostRecentFiles)
    .map(([path]) => {
      const isUsed = isOwnSettings(context, path) || used.includes(path) || path === '/etc/hosts';
      return {
        subject: classifyPath(context, path),
        object: path,
        path,
        what: 'modified lately',
        diff: [],
        tie: isUsed ? usedFileTie : ties.none,
        clues: [path, ...(links.get(path) ?? [])],
        remedy,
      };
    });
}

function listRecentPackages(context: Context): readonly Change[] {
  // 2025-03-01 10:00:00 upgrade libssl3:amd64 3.0.11 3.0.15
  return listFacts(context.now, 'installed').flatMap((line) => {
    const [date = '', , , name = ''] = line.split(' ');
    const isRecent = Date.parse(date) / 1_000 > context.now.at - recentSeconds;
    if (!isRecent) return [];
    const change = describePackage(context, name.replace(/:.*/, ''), [`+ ${line}`]);
    // The service may have run well with it for days, so it must not outrank a file that the error names.
    return { ...change, tie: Math.min(change.tie, ties.possible) };
  });
}

export function guessChanges(
  subject: Subject,
  host: Host,
  examined: readonly Host[],
): { readonly context: Context; readonly changes: readonly Change[] } {
  const { now } = host;
  const peer = examined.find((one) => one !== host && one.isHealthy);
  const context = createContext(subject, peer ? adaptPeer(peer.now, now) : now, host, examined);
  const differences = listDifferences(context, peer !== undefined);
  const files = listRecentFiles(context, differences);
  return { context, changes: [...differences, ...files, ...listRecentPackages(context)] };
}
