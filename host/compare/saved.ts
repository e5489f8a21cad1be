// A setting of the kernel is often saved in a file too, and would be back after the next boot.
import { type Change, formatDiff, mentions, planWrite, subtract } from '../model/change.ts';
import { maskLine } from '../model/mask.ts';
import type { FileEntry } from '../model/snapshot.ts';
import { type Context, listCodeLines } from './context.ts';

type SavedLines = {
  readonly path: string;
  readonly file: FileEntry;
  readonly text: string;
  readonly removed: readonly string[];
  readonly added: readonly string[];
};

// /etc/sysctl.conf or /etc/sysctl.d/90-site.conf
const sysctlFile = /^\/etc\/sysctl\.(?:conf|d\/.*\.conf)$/;
// site.sh~, site.sh.bak or README.md, which nothing runs
const inertFile = /(?:~|\.(?:bak|orig|old|md|txt))$/;
// `if [ -e x ]; then`, or a line that ends in { or \
const blockLine = /^(?:if|for|while|case) |[{\\]$/;

function listSavedLines(
  { before, now }: Context,
  isAbout: (line: string) => boolean,
): readonly SavedLines[] {
  return [...now.files].flatMap(([path, file]) => {
    const old = before.files.get(path);
    const { text } = file;
    if (text === undefined || old?.content === file.content || inertFile.test(path)) return [];
    const from = listCodeLines(old?.text);
    const to = listCodeLines(text);
    const removed = subtract(from, to).filter(isAbout);
    const added = subtract(to, from).filter(isAbout);
    return removed.length + added.length > 0 ? { path, file, text, removed, added } : [];
  });
}

/** A new script has an owner and a purpose. In one with blocks or chained commands, a missing line could break the rest. */
function canEdit({ before }: Context, { path, text, removed, added }: SavedLines): boolean {
  if (sysctlFile.test(path)) return true;
  if (before.files.get(path)?.text === undefined) return false;
  if (added.some((line) => /[;&|\\]/.test(line))) return false;
  return (
    removed.length === added.length || !listCodeLines(text).some((line) => blockLine.test(line))
  );
}

function restoreLines({ text, removed, added }: SavedLines): string {
  const lines = text.replace(/[^\n]$/, '$&\n').split(/(?<=\n)/);
  const first = lines.findIndex((line) => added.includes(line.trim()));
  const kept = lines.filter((line) => !added.includes(line.trim()));
  kept.splice(first < 0 ? kept.length : first, 0, ...removed.map((line) => `${line}\n`));
  return kept.join('');
}

function showSavedLines({ path, removed, added }: SavedLines): readonly string[] {
  const show = (line: string) => `${maskLine(line.replace(/\s#.*/, ''))} (in ${path})`;
  return formatDiff(removed.map(show), added.map(show));
}

/** Extends a change by the new and lost lines of files for which `isAbout` holds. */
export function addSavedLines(
  context: Context,
  change: Change,
  isAbout: (line: string) => boolean,
): Change {
  const saved = listSavedLines(context, isAbout);
  const foreign = saved.find((one) => !canEdit(context, one));
  if (foreign) {
    const remedy = { reason: `somebody else's ${foreign.path} sets it` };
    return { ...change, savedIn: [foreign.path], remedy };
  }
  const lines = saved.flatMap(showSavedLines);
  const extended = {
    ...change,
    diff: [...change.diff, ...lines],
    identity: change.identity ?? change.diff,
    savedIn: saved.map(({ path }) => path),
  };
  const { remedy } = change;
  if (!('steps' in remedy)) return extended;
  const writes = saved.map((one) => planWrite(one.path, one.file, one.file, restoreLines(one)));
  return {
    ...extended,
    remedy: {
      steps: [...writes, ...remedy.steps],
      needsRestart: remedy.needsRestart,
      reverses: [...(remedy.reverses ?? change.diff), ...lines],
    },
  };
}

// /etc/netplan/50-site.yaml, /etc/NetworkManager/system-connections/eth0.nmconnection or /etc/systemd/network/10-eth0.network
const managedNetworkFile =
  /^\/etc\/(?:netplan|NetworkManager\/system-connections|systemd\/network|sysconfig\/network-scripts)\//;

/**
 * A network manager sets its values again at the next boot. Its files have their own syntax, and are often private. So a
 * change stays if such a file has changed too, unless its text is known and has none of the `words`.
 */
export function leaveToNetworkManager(
  { before, now }: Context,
  change: Change,
  words: readonly string[],
): Change {
  if (!('steps' in change.remedy)) return change;
  const [path] =
    [...now.files].find(([name, { type, content, text }]) => {
      const isEdited = type === 'f' && before.files.get(name)?.content !== content;
      const maySetIt = text === undefined || words.some((word) => mentions(text, word));
      return (
        managedNetworkFile.test(name) && isEdited && maySetIt && !change.savedIn?.includes(name)
      );
    }) ?? [];
  if (path === undefined) return change;
  const reason = `${path} has changed too, and may set it again at the next boot`;
  return { ...change, savedIn: [path], remedy: { reason } };
}
