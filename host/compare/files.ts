// Changes in the content of files and links, sorted by whose they are.
import { posix } from 'node:path';
import {
  type Change,
  formatDiff,
  mentions,
  planSwap,
  planWrite,
  quoteWords,
  type Rating,
  ties,
} from '../model/change.ts';
import type { FileEntry } from '../model/snapshot.ts';
import { type Context, isBelow, listCodeLines } from './context.ts';
import { describePair, listChangedPairs, type Pair } from './file-pair.ts';
import { compareForeign } from './foreign.ts';
import { reasons } from './guards.ts';
import { compareHostsFile, compareResolver } from './names.ts';
import {
  classifyPath,
  isInRelease,
  isOwnSettings,
  leadsToProgram,
  nameFiles,
  resolvedServers,
} from './paths.ts';
import { isSecretFile } from './secrets.ts';
import { compareSettings } from './settings.ts';

const usedByService = 'used by the service';

const readTarget = (file: FileEntry | undefined): string =>
  file?.type === 'l' ? file.content : '';

/** Returns why a link must stay. Only the link to a release that has never run may go back. */
function findLinkGuard(context: Context, pair: Pair, isUsed: boolean): string | undefined {
  const { path, old, file } = pair;
  if (!leadsToProgram(context, path))
    return isUsed ? 'it may lead to other data or keys' : reasons.foreign;
  const [lastRecord] = context.records;
  const hasRun =
    file && (context.isHealthy || lastRecord?.files.get(path)?.content === readTarget(file));
  if (hasRun) return 'the new release may have changed the data, so it needs a planned rollback';
  const isReplacedByFile = file !== undefined && file.type !== 'l';
  const hasTarget =
    old?.type === 'l' && context.now.files.has(posix.resolve(path, '..', old.content));
  return hasTarget && !isReplacedByFile ? undefined : 'what it pointed to is gone';
}

/** Describes a link that was created, removed or pointed elsewhere, and how to point it back if that is safe. */
function compareLink(context: Context, pair: Pair): Change {
  const { path } = pair;
  const from = readTarget(pair.old);
  const to = readTarget(pair.file);
  const isUsed = context.used.some((one) => isBelow(one, path));
  const reason = findLinkGuard(context, pair, isUsed);
  const command = from
    ? `sudo ${quoteWords('ln', '-sfT', from, path)}`
    : quoteWords('ls', '-l', path);
  return {
    subject: classifyPath(context, path),
    object: path,
    path,
    what: `link ${describePair(pair)}`,
    diff: formatDiff(from ? [from] : [], to ? [to] : []),
    tie: isUsed ? ties.likely : ties.none,
    why: isUsed ? usedByService : undefined,
    clues: [path],
    isReadAtStart: true,
    remedy: reason
      ? { reason, command }
      : { steps: [planSwap('set_link', path, to, from)], needsRestart: true },
  };
}

/** Describes a file of which nothing is shown but its name. */
function describeWhole(
  context: Context,
  pair: Pair,
  rating: Rating,
  remedy: Change['remedy'],
): Change {
  const { path } = pair;
  return {
    ...rating,
    subject: classifyPath(context, path),
    object: path,
    path,
    what: describePair(pair),
    diff: [],
    clues: [path],
    remedy,
  };
}

const writeListCommand = (path: string): string =>
  `sudo ${quoteWords('ls', '-l', posix.dirname(path))}`;

/** Describes a changed secret. It is never shown or taken back, because the old one may have been revoked. */
function compareSecret(context: Context, pair: Pair): Change {
  // Keys come and go while all is well.
  const tie = context.isHealthy ? ties.possible : ties.applied;
  const isUsed = context.used.includes(pair.path);
  const rating = isUsed ? { tie, why: usedByService } : { tie: ties.none };
  const remedy = { reason: reasons.secret, command: writeListCommand(pair.path) };
  return describeWhole(context, pair, rating, remedy);
}

/** Returns whether only comments differ. The first line of a script looks like one, but selects its interpreter. */
function differsOnlyInComments({ old, file }: Pair): boolean {
  if (!old?.text || !file?.text) return false;
  return (
    old.text.split('\n')[0] === file.text.split('\n')[0] &&
    listCodeLines(old.text).join() === listCodeLines(file.text).join()
  );
}

/** Compares what the service needs and what has no settings to tell apart: programs, secrets and data. */
function compareWhole(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  if (isSecretFile(context, path)) return [compareSecret(context, pair)];
  if (differsOnlyInComments(pair)) return [];
  const isProgram = isInRelease(context, path);
  const rating = { tie: ties.likely, why: usedByService, isReadAtStart: isProgram };
  // A release's scripts are small enough to be recorded, so a broken one can be written back.
  if (old?.text && isProgram && !context.isHealthy) {
    const steps = [planWrite(path, file, old, old.text)];
    return [describeWhole(context, pair, rating, { steps, needsRestart: true })];
  }
  const reason = isProgram ? 'the release must be installed again' : 'no copy of it is kept';
  return [describeWhole(context, pair, rating, { reason, command: writeListCommand(path) })];
}

/** Compares one of the service's own files setting by setting, or as a whole if its text was not recorded. */
function compareOwnFile(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  // A file without text may have got a key, unless the service calls it damaged.
  const isReadable =
    !file || file.text !== undefined || (file.type === 'f' && mentions(context.error, path));
  const isKnown = isReadable && (old ?? file)?.text !== undefined;
  return isKnown ? compareSettings(context, path) : compareWhole(context, pair);
}

/** Compares a file that resolves names, such as /etc/hosts. Only the entries that concern the service count. */
function compareNameFile(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  if (old?.text === undefined || (file && file.text === undefined))
    return compareForeign(context, pair);
  if (path === '/etc/hosts') return compareHostsFile(context, path, old);
  const changes = compareResolver(context, path, old);
  if (changes.length === 0) return compareForeign(context, pair);
  const remedy = { reason: 'systemd-resolved writes it', command: 'resolvectl status' };
  return path === resolvedServers ? changes.map((change) => ({ ...change, remedy })) : changes;
}

/** Hands a changed path to the comparison for its kind. */
function comparePair(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  if (old?.type === 'l' || file?.type === 'l') {
    // The state of the unit covers its mask and the links that enable it.
    return path.endsWith(`/${context.unit}.service`) ? [] : [compareLink(context, pair)];
  }
  // A folder only counts if the service uses it. Its files are compared one by one.
  if ((old ?? file)?.type === 'd')
    return old && context.used.includes(path) ? compareWhole(context, pair) : [];
  if (isSecretFile(context, path) || isInRelease(context, path)) return compareWhole(context, pair);
  if (isOwnSettings(context, path)) return compareOwnFile(context, pair);
  return nameFiles.includes(path) ? compareNameFile(context, pair) : compareForeign(context, pair);
}

export function compareFiles(context: Context): readonly Change[] {
  return listChangedPairs(context).flatMap((pair) => comparePair(context, pair));
}
