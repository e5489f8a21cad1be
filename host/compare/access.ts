// Changes of owners, modes and attributes.
import { type Change, formatDiff, groupBy, planSwap, quoteWords, ties } from '../model/change.ts';
import { isSecretPath, maskLine } from '../model/mask.ts';
import { type FileEntry, listFacts } from '../model/snapshot.ts';
import { type Context, diffFacts, isBelow, listCodeLines } from './context.ts';
import { deniedError } from './directives.ts';
import { reasons } from './guards.ts';

type Difference = { readonly path: string; readonly old: FileEntry; readonly file: FileEntry };

const readByAll = ['/etc/hosts', '/etc/resolv.conf', '/etc/nsswitch.conf'];
const showAccess = ({ user, group, mode }: FileEntry): string => `${user}:${group}:${mode}`;
const findDataFolder = ({ data }: Context, path: string) =>
  data.find((folder) => isBelow(path, folder));

/** The bits rwx that the service's account has. */
function readRights({ before }: Context, { user, group, mode }: FileEntry): number {
  const [name, ...groups]: readonly string[] =
    listFacts(before, 'account')[0]?.match(/(?<=\()[^)]+/g) ?? [];
  const bits = Number.parseInt(mode, 8);
  if (name === 'root') return bits & 0o111 ? 7 : 6;
  return (bits >> (user === name ? 6 : groups.includes(group) ? 3 : 0)) & 7;
}

function locksOut(context: Context, { path, old, file }: Difference): boolean {
  const lost = readRights(context, old) & ~readRights(context, file);
  if (findDataFolder(context, path)) return (lost & (file.type === 'd' ? 7 : 6)) !== 0;
  // systemd reads these as root.
  if (
    path.includes('/systemd/') ||
    listFacts(context.now, 'run').some((line) => line.startsWith(`EnvironmentFiles=${path} `))
  )
    return false;
  const isUsed =
    isInRelease(context, path) || [...context.used, ...readByAll].some((one) => isBelow(one, path));
  const needed = file.type !== 'd' ? 5 : context.used.includes(path) ? 7 : 1;
  return isUsed && (lost & needed) !== 0;
}

export function isInRelease({ program }: Context, path: string): boolean {
  return program.some(
    (one) =>
      one === path || (/^\/opt\/.+\//.test(one) && isBelow(path, one.replace(/\/[^/]*$/, ''))),
  );
}

/** A release is recorded by its real path too, and what lies behind a link is compared there. */
export function isBehindLink(
  { before, now }: Pick<Context, 'before' | 'now'>,
  path: string,
): boolean {
  const parent = path.replace(/\/[^/]*$/, '');
  if (parent === '' || parent === path) return false;
  return (
    [before, now].some(({ files }) => files.get(parent)?.type === 'l') ||
    isBehindLink({ before, now }, parent)
  );
}

function listDifferences(context: Context): readonly Difference[] {
  const found = new Map<string, Difference>();
  for (const [path, file] of [...context.now.files].sort(
    ([left], [right]) => left.length - right.length,
  )) {
    let old = context.before.files.get(path);
    // Data files that are newer than the record were given away together with their folder.
    const parent = found.get(path.replace(/\/[^/]*$/, ''));
    if (
      !old &&
      parent?.file.user === file.user &&
      findDataFolder(context, parent.path) &&
      Math.abs(file.changedAt - parent.file.changedAt) < 60
    )
      old = { ...file, user: parent.old.user, group: parent.old.group };
    if (
      old?.type === file.type &&
      file.type !== 'l' &&
      showAccess(old) !== showAccess(file) &&
      !isBehindLink(context, path)
    )
      found.set(path, { path, old, file });
  }
  return [...found.values()];
}

function exposesSecret({ path, old, file }: Difference): boolean {
  return (
    isSecretPath(path) ||
    (/[4-7]$/.test(old.mode) &&
      !/[4-7]$/.test(file.mode) &&
      listCodeLines(file.text).some((line) => maskLine(line) !== line))
  );
}

export function compareAccess(context: Context): readonly Change[] {
  // One chown or chmod often hits many files, and the service needs all of them back.
  const groups = groupBy(listDifferences(context), (one) =>
    locksOut(context, one) && !exposesSecret(one)
      ? one.path.split('/', 3).join('/')
      : `${one.path}\t`,
  );
  const hasSameAccount = diffFacts(context, 'account').removed.every((line) =>
    listFacts(context.now, 'account')[0]?.startsWith(line.replace(/ .*/, '')),
  );
  return [...groups.values()].map((group) => {
    const [first] = group;
    const { path, old } = first;
    const isLocked = locksOut(context, first);
    const command = `sudo ${quoteWords('chown', `${old.user}:${old.group}`, path)} && sudo ${quoteWords('chmod', old.mode, path)}`;
    return {
      object: old.type === 'd' ? `${path}/` : path,
      what: 'owner or mode',
      identity: [showAccess(first.file)],
      diff: group.flatMap((one) =>
        formatDiff([`${showAccess(one.old)} ${one.path}`], [`${showAccess(one.file)} ${one.path}`]),
      ),
      tie: isLocked ? ties.likely : ties.none,
      why: isLocked ? "the service's account has lost access" : undefined,
      clues: isLocked ? [path, deniedError] : [],
      isReadAtStart: context.config.includes(path) && !isSecretPath(path),
      remedy:
        isLocked && hasSameAccount && !exposesSecret(first)
          ? {
              steps: group.map((one) =>
                planSwap('set_access', one.path, showAccess(one.file), showAccess(one.old)),
              ),
              needsRestart: true,
            }
          : { reason: reasons.access, command },
    };
  });
}

/** Somebody made these files immutable on purpose, perhaps to preserve them. */
export function compareAttributes(context: Context): readonly Change[] {
  const groups = groupBy(
    diffFacts(context, 'attribute').added,
    (line) => findDataFolder(context, line.slice(2)) ?? line,
  );
  return [...groups.values()].map((lines) => ({
    object: lines[0].slice(2),
    what: 'made immutable or append-only',
    diff: formatDiff([], lines),
    tie: findDataFolder(context, lines[0].slice(2)) ? ties.likely : ties.remote,
    clues: [deniedError],
    remedy: {
      reason: reasons.access,
      command: `sudo ${quoteWords('chattr', `-${lines[0][0]}`, lines[0].slice(2))}`,
    },
  }));
}
