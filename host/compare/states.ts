// All changes between two states of a host, and what can be said without a record.
import { type Change, ties } from '../model/change.ts';
import {
  type FileEntry,
  isHealthy,
  listFacts,
  type Snapshot,
  type Survey,
  sumText,
} from '../model/snapshot.ts';
import { compareAccess, compareAttributes } from './access.ts';
import { type Context, createContext, isBelow, listAddresses, type Subject } from './context.ts';
import { compareFiles, derived, isOwnSettings } from './files.ts';
import { compareFirewall } from './firewall.ts';
import { compareAddresses, compareLinks, compareShaping } from './interfaces.ts';
import { compareRoutes } from './routes.ts';
import {
  compareInstallation,
  compareMounts,
  compareParameters,
  describePackage,
} from './system.ts';
import { compareLimits, compareListeners, compareOtherUnits, compareOwnUnit } from './units.ts';

const comparisons = [
  ...[
    compareFiles,
    compareAccess,
    compareAttributes,
    compareOwnUnit,
    compareOtherUnits,
    compareListeners,
    compareLimits,
  ],
  ...[
    compareRoutes,
    compareLinks,
    compareAddresses,
    compareShaping,
    compareFirewall,
    compareParameters,
    compareMounts,
    compareInstallation,
  ],
];
const recentSeconds = 7 * 86_400;

function hasLostData({ before, now, data }: Context): boolean {
  const locate = (one: Snapshot, folder: string) =>
    one.files.has(folder) &&
    listFacts(one, 'mount')
      .map((line) => line.replace(/ .*/, ''))
      .filter((path) => isBelow(folder, path))
      .join();
  return (
    !isHealthy(now) &&
    data.some(
      (folder) => before.files.has(folder) && locate(before, folder) !== locate(now, folder),
    )
  );
}

export function compareStates(context: Context): readonly Change[] {
  const changes = comparisons.flatMap((compare) => compare(context));
  if (!hasLostData(context)) return changes;
  const remedy = { reason: 'the data is not where it was, and the service would start without it' };
  return changes.map((change) => ('steps' in change.remedy ? { ...change, remedy } : change));
}

/** A peer's state, without what differs between any two hosts. */
function adaptPeer(peer: Snapshot, now: Snapshot): Snapshot {
  const listNames = (one: Snapshot) => [
    ...listFacts(one, 'hostname'),
    ...listAddresses(one).slice(0, 1),
  ];
  const [theirs, ours] = [listNames(peer), listNames(now)];
  const adaptLines = (lines: readonly string[], own: readonly string[]) =>
    lines.map((line) => {
      const renamed = theirs.reduce(
        (text, name, at) => text.replaceAll(name, ours[at] ?? name),
        line,
      );
      return own.includes(renamed) ? renamed : line;
    });
  const files = [...peer.files].map(([path, file]): [string, FileEntry] => {
    const own = now.files.get(path);
    if (own && own.changedAt < now.at - recentSeconds) return [path, own];
    if (own && file.type === 'f' && file.content.split('@')[0] === own.content.split('@')[0])
      return [path, { ...file, content: own.content }];
    if (file.text === undefined || path === '/etc/hosts') return [path, file];
    const text = adaptLines(file.text.split('\n'), own?.text?.split('\n') ?? []).join('\n');
    return [path, { ...file, text, content: sumText(text) }];
  });
  const facts = new Map(peer.facts);
  for (const kind of ['route', 'sysctl'])
    facts.set(kind, adaptLines(listFacts(peer, kind), listFacts(now, kind)));
  for (const kind of ['hostname', 'address']) facts.set(kind, listFacts(now, kind));
  // Hosts may use different tools for the same openings.
  facts.set(
    'firewall',
    listFacts(peer, 'firewall').filter((line) => !/accept/i.test(line)),
  );
  return { ...peer, facts, files: new Map(files) };
}

/** From a peer, the times of files and the package log. None of it shows that the host ever worked otherwise. */
export function guessChanges(
  subject: Subject,
  { now }: Survey,
  surveys: readonly Survey[],
): { readonly context: Context; readonly changes: readonly Change[] } {
  const peer = surveys.find((one) => one.now !== now && isHealthy(one.now));
  const context = createContext(subject, peer ? adaptPeer(peer.now, now) : now, now, surveys);
  const remedy = { reason: 'the host has no record of a healthy state' };
  const differences = compareStates(context).map((change) => ({
    ...change,
    what: peer ? `${change.what}, compared with a peer` : change.what,
    tie: change.tie >= ties.likely && !isHealthy(now) ? change.tie : change.tie * 0.6,
    remedy,
  }));
  const since = now.at - recentSeconds;
  const files = [...now.files]
    .filter(
      ([path, { changedAt, content }]) =>
        changedAt > since &&
        content !== '-' &&
        !derived.test(path) &&
        !differences.some(({ object }) => object === path),
    )
    .sort(([, left], [, right]) => right.changedAt - left.changedAt)
    .slice(0, 100)
    .map(([path]): Change => {
      const isUsed =
        isOwnSettings(context, path) || context.used.includes(path) || path === '/etc/hosts';
      return {
        object: path,
        what: 'modified lately',
        diff: [],
        tie: isUsed ? ties.remote + 10 : ties.none,
        clues: [path],
        remedy,
      };
    });
  const packages = listFacts(now, 'installed')
    .filter((line) => Date.parse(line.slice(0, 10)) / 1_000 > since)
    .map((line) =>
      describePackage(context, line.split(' ')[3]?.replace(/:.*/, '') ?? '', [`+ ${line}`]),
    );
  return { context, changes: [...differences, ...files, ...packages] };
}
