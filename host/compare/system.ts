// Changes of packages, of the kernel's release, of the host's name, and of the service's account.
import { type Change, formatDiff, quoteWords, subtract, ties } from '../model/change.ts';
import { deniedError } from '../model/directives.ts';
import { type Context, diffFacts } from './context.ts';
import { reasons } from './guards.ts';

/** systemd exits with these codes if it cannot find the group or the user. */
const unknownAccountError = /status=21[67]/;

export function describePackage({ unit }: Context, name: string, diff: readonly string[]): Change {
  const isOwn = name.startsWith(unit);
  return {
    subject: 'package',
    object: `package:${name}`,
    name,
    what: 'package',
    diff,
    tie: isOwn ? ties.likely : ties.remote,
    why: isOwn ? "the service's package" : undefined,
    // The loader calls the package libssl3 `libssl.so.3`.
    clues: name.startsWith('lib') ? [name.replace(/[\d.-]+$/, '')] : [],
    remedy: {
      reason: reasons.foreign,
      command: `${quoteWords('grep', '-sh', name)} /var/log/dpkg.log /var/log/dnf.rpm.log`,
    },
  };
}

export function comparePackages(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'package');
  const readName = (line: string) => line.replace(/ .*/, '');
  return [...new Set([...removed, ...added].map(readName))].map((name) => {
    const isOfPackage = (line: string) => readName(line) === name;
    const diff = formatDiff(removed.filter(isOfPackage), added.filter(isOfPackage));
    return describePackage(context, name, diff);
  });
}

/** Compares what `uname` prints. */
export function compareUname(context: Context): readonly Change[] {
  const kinds = [
    { subject: 'kernel', object: 'kernel', what: 'release', tie: ties.possible },
    { subject: 'names', object: 'hostname', what: 'changed', tie: ties.applied },
  ] as const;
  const remedy = { reason: reasons.foreign, command: 'uname -a' };
  return kinds.flatMap((kind) => {
    const { removed, added } = diffFacts(context, kind.object);
    const diff = formatDiff(removed, added);
    return diff.length > 0 ? { ...kind, diff, remedy } : [];
  });
}

export function compareAccount(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'account');
  // Another user in the unit is a change of the unit.
  const hasOtherUser = diffFacts(context, 'run').added.some((line) => line.startsWith('User='));
  if (hasOtherUser || removed.length + added.length === 0) return [];
  const listIds = (lines: readonly string[]) => lines.join().split(/[ ,]/);
  const isLoss = subtract(listIds(removed), listIds(added)).length > 0;
  return [
    {
      subject: 'account',
      object: 'accounts',
      what: "the service's account",
      diff: formatDiff(removed, added),
      tie: isLoss ? ties.blocking : ties.remote,
      clues: isLoss ? [deniedError, unknownAccountError] : [],
      remedy: {
        reason: reasons.access,
        command: 'sudo diff /etc/passwd- /etc/passwd; sudo diff /etc/group- /etc/group',
      },
    },
  ];
}
