// Changes of kernel parameters, mounts, packages, and the service's account.
import { type Change, formatDiff, groupBy, quoteWords, subtract, ties } from '../model/change.ts';
import { type Context, coversPort, diffFacts, isBelow, pairFacts } from './context.ts';
import { deniedError } from './directives.ts';
import { reasons } from './guards.ts';
import { addSavedLines } from './saved.ts';

const capacity = /max|mem|range|backlog|ttl|hop_limit|nr_open|limit_output/;
const hardening =
  /^kernel\/(?!pid_max|threads)|^fs\/(?:protected|suid)|rp_filter|redirects|source_route|forward|syncookies|icmp|accept_ra|bpf|mmap|bridge-nf|route_localnet/;
const parameterErrors: readonly (readonly [RegExp, RegExp])[] = [
  [/local_port|reserved_ports|nonlocal_bind|disable_ipv6/, /EADDRNOTAVAIL|assign requested/i],
  [/unprivileged_port/, /(?:listen|bind).*(?:EACCES|permission)/i],
  [/overcommit|max_map/, /ENOMEM|allocate/i],
  [/file-max|nr_open|inotify/, /E[MN]FILE|open files|status=205/i],
];

function hindersService(context: Context, path: string, from: string, to: string): boolean {
  const measure = (value: string) => {
    const numbers = value.split(' ').map(Number);
    return (numbers.at(-1) ?? 0) - (path.endsWith('range') ? (numbers[0] ?? 0) : 0);
  };
  if (path.endsWith('port_start')) return coversPort(context, `${from}-${to}`);
  if (path.endsWith('reserved_ports'))
    return [...to.matchAll(/(\d+)-(\d+)/g)].some(
      ([, low, high]) => Number(high) - Number(low) > 20_000,
    );
  return capacity.test(path) && measure(to) * 8 <= measure(from) && measure(to) < 65_536;
}

export function compareParameters(context: Context): readonly Change[] {
  // Buffers for both directions are usually set together.
  const groups = groupBy(pairFacts(context, 'sysctl', ':'), (pair) =>
    hindersService(context, ...pair) ? pair[0].replace(/\/.*mem.*/, '') : pair[0],
  );
  return [...groups.values()].map((pairs) => {
    const [[first]] = pairs;
    const names = pairs.map(([path]) => path.replaceAll('/', '.'));
    const steps = pairs.map(([path, from, to]) => {
      const set = (value: string) =>
        `${quoteWords('echo', value)} >${quoteWords(`/proc/sys/${path}`)}`;
      return { run: set(from), undo: set(to) };
    });
    const change: Change = {
      object: `sysctl:${names[0]}`,
      what: 'kernel parameter',
      diff: pairs.flatMap(([, from, to], at) =>
        formatDiff([`${names[at]} = ${from}`], [`${names[at]} = ${to}`]),
      ),
      ...(hindersService(context, ...pairs[0])
        ? { tie: ties.likely, why: 'a limit on the service is much tighter' }
        : { tie: ties.remote + 5 }),
      clues: parameterErrors.flatMap(([name, error]) => (name.test(first) ? error : [])),
      remedy: hardening.test(first)
        ? {
            reason: reasons.access,
            command: `sudo ${quoteWords('sysctl', `${first}=${pairs[0][1]}`)}`,
          }
        : { steps, needsRestart: /mem|somaxconn|port_start/.test(first) },
    };
    return addSavedLines(context, change, (line) =>
      names.some((name) => line.replaceAll('/', '.').replace(/\s*=/, '=').includes(`${name}=`)),
    );
  });
}

export function compareMounts(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'mount');
  // Other options can hold the credentials of a share.
  const lines = formatDiff(removed, added).map((line) =>
    line.replace(/,(?!no(?:exec|suid|dev|atime)\b|sync\b|size=|nr_inodes=)[^,]*/g, ''),
  );
  return [...groupBy(lines, (line) => line.split(' ')[1] ?? '')].map(([path, diff]) => {
    const holds = (paths: readonly string[]) => paths.some((one) => isBelow(one, path));
    const [from = [], to = []] = ['-', '+'].map((sign) =>
      diff
        .find((line) => line.startsWith(sign))
        ?.split(/[ ,]/)
        .slice(2),
    );
    const options = subtract(to, from).filter(
      (word) =>
        !/^no(?:suid|dev|atime)$/.test(word) && (word !== 'noexec' || holds(context.program)),
    );
    const isTied =
      (holds(context.used) || context.data.some((one) => isBelow(path, one))) &&
      (to.length === 0 || options.length > 0);
    return {
      object: `mount:${path}`,
      what: to.length === 0 ? 'unmounted' : from.length === 0 ? 'mounted' : 'remounted',
      diff,
      ...(isTied
        ? {
            tie: ties.likely,
            why: "the service's files are on it",
            clues: [path, /EROFS|ENOSPC|read-only/i],
          }
        : { tie: ties.none }),
      remedy: {
        reason: 'a mount can hide data, or protect a failing disk',
        command: `${quoteWords('findmnt', '--target', path)}; sudo dmesg | tail`,
      },
    };
  });
}

export function describePackage({ unit }: Context, name: string, diff: readonly string[]): Change {
  return {
    object: `package:${name}`,
    what: 'package',
    diff,
    ...(name.startsWith(unit)
      ? { tie: ties.likely, why: "the service's package" }
      : { tie: ties.remote }),
    clues: name.startsWith('lib') ? [name.replace(/[\d.-]+$/, '')] : [],
    remedy: {
      reason: reasons.foreign,
      command: `${quoteWords('grep', '-sh', name)} /var/log/dpkg.log /var/log/dnf.rpm.log`,
    },
  };
}

export function compareInstallation(context: Context): readonly Change[] {
  const diffKind = (kind: string) => {
    const { removed, added } = diffFacts(context, kind);
    return formatDiff(removed, added);
  };
  const packages = groupBy(diffKind('package'), (line) => line.split(' ')[1] ?? '');
  const { removed, added } = diffFacts(context, 'account');
  const isLoss = subtract(removed.join().split(/[ ,]/), added.join().split(/[ ,]/)).length > 0;
  const remedy = { reason: reasons.foreign, command: 'uname -a' };
  const changes: readonly Change[] = [
    ...[...packages].map(([name, diff]) => describePackage(context, name, diff)),
    { object: 'kernel', what: 'release', diff: diffKind('kernel'), tie: ties.possible, remedy },
    { object: 'hostname', what: 'changed', diff: diffKind('hostname'), tie: ties.applied, remedy },
    {
      object: 'accounts',
      what: "the service's account",
      // Another user in the unit is a change of the unit.
      diff: diffFacts(context, 'run').added.some((line) => line.startsWith('User='))
        ? []
        : diffKind('account'),
      ...(isLoss
        ? { tie: ties.blocking, clues: [deniedError, /status=21[67]/] }
        : { tie: ties.remote }),
      remedy: {
        reason: reasons.access,
        command: 'sudo diff /etc/passwd- /etc/passwd; sudo diff /etc/group- /etc/group',
      },
    },
  ];
  return changes.filter(({ diff }) => diff.length > 0);
}
