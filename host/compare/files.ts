// Changes in the content of files and links, sorted by whose they are.
import { posix } from 'node:path';
import {
  type Change,
  formatDiff,
  mentions,
  planSwap,
  planWrite,
  quoteWords,
  subtract,
  ties,
} from '../model/change.ts';
import { isSecretPath, maskForeignLine } from '../model/mask.ts';
import { type FileEntry, isHealthy, listFacts, readProperty } from '../model/snapshot.ts';
import { isBehindLink, isInRelease } from './access.ts';
import { type Context, isBelow, listCodeLines } from './context.ts';
import { findPaths, reasons } from './guards.ts';
import { compareHostsFile, compareResolver } from './names.ts';
import { compareSettings } from './settings.ts';

type Pair = {
  readonly path: string;
  readonly old: FileEntry | undefined;
  readonly file: FileEntry | undefined;
};

const watched = /^\/(?:etc|usr\/local|run\/systemd|var\/spool\/cron)\//;
/** Copies and caches that follow other files. */
export const derived = /^\/etc\/(?:\w+-|\.pwd\.lock|\.updated|ld\.so\.cache|mtab|adjtime)$/;

const describePair = ({ old, file }: Pair): string =>
  old ? (file ? 'changed' : 'deleted') : 'created';

/** Also drop-ins that systemd has not loaded yet. */
export function isOwnSettings({ config, unit, now }: Context, path: string): boolean {
  const slice = readProperty(now, 'Slice');
  const name = /\/systemd\/(?:system(?:\.control)?\/)?([^/]+?)(?:\.d\/[^/]+\.conf)?$/.exec(
    path,
  )?.[1];
  return (
    config.includes(path) ||
    [`${unit}.service`, 'service', slice, 'system.conf'].some((one) => one === name)
  );
}

/** How a job or another service bears on this one, by its lines and the scripts that they call. */
export function judgeForeignLines(
  context: Context,
  lines: readonly string[],
): Pick<Change, 'tie' | 'why'> {
  const { unit, ports, data, now, used } = context;
  const scripts = subtract(lines.flatMap(findPaths), used).flatMap((path) =>
    listCodeLines(now.files.get(path)?.text),
  );
  const all = [...lines, ...scripts].map((line) => line.replaceAll('"', ''));
  const isAbout = (line: string) => [unit, ...ports, ...data].some((word) => mentions(line, word));
  if (!all.some(isAbout)) return { tie: ties.none };
  const stops =
    /\b(?:p?kill(?:all)?|systemctl\b.* (?:(?:try-)?restart|stop|freeze|set-property)|Conflicts|prlimit|iptables|nft)\b/;
  const alters = /\b(?:rm|mv|chown|chmod|truncate|delete|sed -i|fallocate|flock)\b/;
  const acts = all.some(
    (line) =>
      (stops.test(line) && (isAbout(line) || line.includes('$'))) ||
      (alters.test(line) &&
        findPaths(line).some(
          (path) =>
            used.some((one) => isBelow(one, path)) || data.some((one) => isBelow(path, one)),
        )),
  );
  return acts
    ? { tie: ties.applied, why: 'acts on the service' }
    : { tie: ties.remote, why: 'mentions the service' };
}

function compareForeign(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  const isKnown = [old, file].every((one) => !one || one.text !== undefined);
  const [from, to] = isKnown ? [listCodeLines(old?.text), listCodeLines(file?.text)] : [[], []];
  if (isKnown && old && file && from.join('\n') === to.join('\n')) return [];
  const [removed, added] = [subtract(from, to), subtract(to, from)];
  const isPublic = [old, file].every((one) => !one || /[4-7]$/.test(one.mode));
  const show = (lines: readonly string[]) =>
    isPublic
      ? lines.slice(0, 20).map((line) => maskForeignLine(line.slice(0, 500), context.unit))
      : [];
  const verdict = judgeForeignLines(context, added);
  const isUsed =
    context.used.includes(path) || /^\/etc\/(?:ld\.so\.preload|ssl\/openssl\.cnf)$/.test(path);
  const runs = /\/cron/.test(path);
  return [
    {
      object: path,
      what: describePair(pair),
      diff: formatDiff(show(removed), show(added)),
      ...(isUsed
        ? { tie: ties.applied, why: 'used by the service' }
        : { ...verdict, tie: Math.min(verdict.tie, runs ? ties.applied : ties.possible) }),
      clues: [path],
      remedy: { reason: reasons.foreign },
    },
  ];
}

function compareLink(context: Context, pair: Pair): Change {
  const { path, old, file } = pair;
  const { now, used, program, surveys } = context;
  const [from = '', to = ''] = [old, file].map((one) => (one?.type === 'l' ? one.content : ''));
  const isUsed = used.some((one) => isBelow(one, path));
  const records = surveys.find((one) => one.now === now)?.records ?? [];
  const hasRun = file && (isHealthy(now) || records[0]?.files.get(path)?.content === to);
  const objections = [
    [
      !program.some((one) => isBelow(one, path)),
      isUsed ? 'it may lead to other data or keys' : reasons.foreign,
    ],
    [hasRun, 'the new release may have changed the data, so it needs a planned rollback'],
    [
      from === '' || (file && to === '') || !now.files.has(posix.resolve(path, '..', from)),
      'what it pointed to is gone',
    ],
  ] as const;
  const reason = objections.find(([applies]) => applies)?.[1];
  return {
    object: path,
    what: `link ${describePair(pair)}`,
    diff: formatDiff(from ? [from] : [], to ? [to] : []),
    tie: isUsed ? ties.likely : ties.none,
    why: isUsed ? 'used by the service' : undefined,
    clues: [path],
    isReadAtStart: true,
    remedy: reason
      ? {
          reason,
          command: from
            ? `sudo ${quoteWords('ln', '-sfT', from, path)}`
            : quoteWords('ls', '-l', path),
        }
      : { steps: [planSwap('set_link', path, to, from)], needsRestart: true },
  };
}

/** Files that are only compared as a whole: programs, secrets and data. */
function compareWhole(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  const common = { object: path, what: describePair(pair), diff: [], clues: [path] };
  const command = `sudo ${quoteWords('ls', '-l', posix.dirname(path))}`;
  const why = 'used by the service';
  if (isSecretPath(path)) {
    // Keys come and go while all is well.
    const tie = isHealthy(context.now) ? ties.possible : ties.applied;
    const evidence = context.used.includes(path) ? { tie, why } : { tie: ties.none };
    return [{ ...common, ...evidence, remedy: { reason: reasons.secret, command } }];
  }
  if (
    old?.text &&
    file?.text &&
    old.text.split('\n')[0] === file.text.split('\n')[0] &&
    listCodeLines(old.text).join() === listCodeLines(file.text).join()
  )
    return [];
  const isProgram = isInRelease(context, path);
  const remedy =
    old?.text && isProgram && !isHealthy(context.now)
      ? { steps: [planWrite(path, file, old, old.text)], needsRestart: true }
      : {
          reason: isProgram ? 'the release must be installed again' : 'no copy of it is kept',
          command,
        };
  return [{ ...common, tie: ties.likely, why, isReadAtStart: isProgram, remedy }];
}

function comparePair(context: Context, pair: Pair): readonly Change[] {
  const { path, old, file } = pair;
  // The state of the unit covers its mask and the links that enable it.
  if ([old, file].some((one) => one?.type === 'l'))
    return path.endsWith(`/${context.unit}.service`) ? [] : [compareLink(context, pair)];
  if ((old ?? file)?.type === 'd')
    return old && context.used.includes(path) ? compareWhole(context, pair) : [];
  if (isSecretPath(path) || isInRelease(context, path)) return compareWhole(context, pair);
  if (isOwnSettings(context, path)) {
    // A file without text may have got a key, unless the service calls it damaged.
    const isReadable =
      !file || file.text !== undefined || (file.type === 'f' && mentions(context.error, path));
    return (old ?? file)?.text !== undefined && isReadable
      ? compareSettings(context, path)
      : compareWhole(context, pair);
  }
  if (old?.text === undefined || (file && file.text === undefined))
    return compareForeign(context, pair);
  if (path === '/etc/hosts') return compareHostsFile(context, path, old);
  const resolver = /^\/etc\/(?:resolv|nsswitch)\.conf$/.test(path)
    ? compareResolver(context, path, old)
    : [];
  return resolver.length > 0 ? resolver : compareForeign(context, pair);
}

/** Outside the watched folders a file is only looked for while the service names it, so its absence says nothing. */
function isComparable(context: Context, { path, old, file }: Pair): boolean {
  const { before, now, used } = context;
  if (old && file)
    return (
      old.type !== file.type ||
      watched.test(path) ||
      isInRelease(context, path) ||
      old.type === 'l' ||
      ['config', 'job'].some((role) =>
        [before, now].every((one) => listFacts(one, role).includes(path)),
      )
    );
  if (old && used.includes(path)) return !/^\/(?:run|tmp)\//.test(path) || watched.test(path);
  if (old && isInRelease({ ...context, program: listFacts(now, 'program') }, path)) return true;
  if (path.includes('/systemd/') && isOwnSettings(context, path) && path.endsWith('.conf'))
    return true;
  return watched.test(path) && ![before, now].some((one) => readProperty(one, 'Truncated'));
}

export function compareFiles(context: Context): readonly Change[] {
  const { before, now } = context;
  return [...new Set([...before.files.keys(), ...now.files.keys()])].flatMap((path) => {
    const pair = { path, old: before.files.get(path), file: now.files.get(path) };
    if (pair.old?.content === pair.file?.content && pair.old?.type === pair.file?.type) return [];
    return derived.test(path) || isBehindLink(context, path) || !isComparable(context, pair)
      ? []
      : comparePair(context, pair);
  });
}
