// Changes of mounts. They are named and never taken back.
import { type Change, formatDiff, quoteWords, subtract, ties } from '../model/change.ts';
import { type Context, diffFacts, type FactsDiff, isBelow } from './context.ts';

// The ,password=x of `/srv cifs rw,noexec,password=x`: any option but the first and those known to be harmless
const unknownOption = /,(?!no(?:exec|suid|dev|atime)\b|sync\b|size=|nr_inodes=)[^,]*/g;
const harmlessOptions: readonly string[] = ['nosuid', 'nodev', 'noatime'];
const mountError = /EROFS|ENOSPC|read-only/i;

const readMountPoint = (line: string): string => line.replace(/ .*/, '');
/** Returns the type of the file system and its options. */
const listOptions = (line: string | undefined): readonly string[] =>
  line?.split(/[ ,]/).slice(1) ?? [];

function nameMountChange({ removed, added }: FactsDiff): string {
  if (added.length === 0) return 'unmounted';
  return removed.length === 0 ? 'mounted' : 'remounted';
}

function affectsService(context: Context, point: string, { removed, added }: FactsDiff): boolean {
  const holds = (paths: readonly string[]) => paths.some((one) => isBelow(one, point));
  if (!holds(context.used) && !context.data.some((one) => isBelow(point, one))) return false;
  const harmless = holds(context.program) ? harmlessOptions : [...harmlessOptions, 'noexec'];
  const newOptions = subtract(listOptions(added[0]), [...listOptions(removed[0]), ...harmless]);
  return added.length === 0 || newOptions.length > 0;
}

export function compareMounts(context: Context): readonly Change[] {
  const all = diffFacts(context, 'mount');
  const points = new Set([...all.removed, ...all.added].map(readMountPoint));
  return [...points].map((point) => {
    // Other options can hold the credentials of a share.
    const pick = (lines: readonly string[]) =>
      lines
        .filter((line) => readMountPoint(line) === point)
        .map((line) => line.replace(unknownOption, ''));
    const lines = { removed: pick(all.removed), added: pick(all.added) };
    const isTied = affectsService(context, point, lines);
    return {
      subject: 'mount',
      object: `mount:${point}`,
      name: point,
      what: nameMountChange(lines),
      diff: formatDiff(lines.removed, lines.added),
      tie: isTied ? ties.likely : ties.none,
      why: isTied ? "the service's files are on it" : undefined,
      clues: isTied ? [point, mountError] : [],
      remedy: {
        reason: 'a mount can hide data, or protect a failing disk',
        command: `${quoteWords('findmnt', '--target', point)}; sudo dmesg | tail`,
      },
    };
  });
}
