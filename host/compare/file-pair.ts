// A path in two states of a host, and whether the two can be compared.
import { type FileEntry, listFacts, readProperty } from '../model/snapshot.ts';
import type { Context } from './context.ts';
import { isBehindLink, isGenerated, isInRelease, isOwnSettings, isSystemdFile } from './paths.ts';

export type Pair = {
  readonly path: string;
  readonly old: FileEntry | undefined;
  readonly file: FileEntry | undefined;
};

/** The folders that every record covers. They are `watched` in shell/facts.sh. */
const watched = /^\/(?:etc|usr\/local|run\/systemd|var\/spool\/cron)\//;
// /usr/local/etc/web/sites/shop, which is deeper than the recorder looks for files that the service does not name
const tooDeep = /^\/(?:usr\/local(?:\/[^/]+){4}|etc(?:\/[^/]+){7})/;
const temporary = /^\/(?:run|tmp)\//;

export function describePair({ old, file }: Pair): string {
  if (!old) return 'created';
  return file ? 'changed' : 'deleted';
}

/** Returns whether both states have looked at the content of a file that both list. */
function isReadInBoth(context: Context, path: string): boolean {
  const hasRoleInBoth = (role: string) =>
    [context.before, context.now].every((one) => listFacts(one, role).includes(path));
  return watched.test(path) || isInRelease(context, path) || ['config', 'job'].some(hasRoleInBoth);
}

/**
 * Returns whether a difference between the two states is real. Outside the watched folders, a file is only looked
 * for while the service names it, so its absence says nothing.
 */
function isComparable(context: Context, { path, old, file }: Pair): boolean {
  const { before, now, used } = context;
  if (old && file) {
    // The type of a file and the target of a link are recorded everywhere.
    if (old.type !== file.type || old.type === 'l') return true;
    return isReadInBoth(context, path);
  }
  // A file that the service needs has gone. Temporary files come and go by themselves.
  if (old && used.includes(path)) return !temporary.test(path) || watched.test(path);
  if (old && isInRelease({ program: listFacts(now, 'program') }, path)) return true;
  // systemd names the service's drop-ins, wherever they are.
  if (isSystemdFile(path) && isOwnSettings(context, path) && path.endsWith('.conf')) return true;
  // The record did not know that the service reads this file, and it has not been touched since.
  if (file && tooDeep.test(path) && file.changedAt < before.at) return false;
  // A record that has reached its size limit lacks files that did exist.
  const isTruncated = [before, now].some((one) => readProperty(one, 'Truncated'));
  return watched.test(path) && !isTruncated;
}

/** Returns the files, links and folders whose content somebody has changed. */
export function listChangedPairs(context: Context): readonly Pair[] {
  const { before, now } = context;
  return [...new Set([...before.files.keys(), ...now.files.keys()])]
    .map((path) => ({ path, old: before.files.get(path), file: now.files.get(path) }))
    .filter(({ old, file }) => old?.content !== file?.content || old?.type !== file?.type)
    .filter(({ path }) => !isGenerated(path) && !isBehindLink(context, path))
    .filter((pair) => isComparable(context, pair));
}
