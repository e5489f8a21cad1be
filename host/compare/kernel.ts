// Changes of kernel parameters.
import { type Change, formatDiff, groupBy, quoteWords, ties } from '../model/change.ts';
import { type ChangedFact, type Context, coversNumber, pairFacts } from './context.ts';
import { reasons } from './guards.ts';
import { addSavedLines } from './saved.ts';

type Group = readonly [ChangedFact, ...ChangedFact[]];

// net/core/somaxconn or net/ipv4/tcp_rmem
const capacity = /max|mem|range|backlog|ttl|hop_limit|nr_open|limit_output/;
// kernel/kptr_restrict or net/ipv4/conf/all/rp_filter
const hardening =
  /^kernel\/(?!pid_max|threads)|^fs\/(?:protected|suid)|rp_filter|redirects|source_route|forward|syncookies|icmp|accept_ra|bpf|mmap|bridge-nf|route_localnet/;
// net/core/rmem_max, which a socket reads when it is opened
const readAtStart = /mem|somaxconn|port_start/;

/** The errors with which a parameter shows. */
const parameterErrors: readonly { readonly name: RegExp; readonly error: RegExp }[] = [
  {
    name: /local_port|reserved_ports|nonlocal_bind|disable_ipv6/,
    error: /EADDRNOTAVAIL|assign requested/i,
  },
  { name: /unprivileged_port/, error: /(?:listen|bind).*(?:EACCES|permission)/i },
  { name: /overcommit|max_map/, error: /ENOMEM|allocate/i },
  { name: /file-max|nr_open|inotify/, error: /E[MN]FILE|open files|status=205/i },
];

/** Tuning moves a capacity by less than this factor. */
const severeCut = 8;
/** A capacity from this size on is enough for a service, whatever it was before. */
const ampleCapacity = 65_536;
/** Linux has about 28,000 ports for outgoing connections, so reserving this many leaves few. */
const manyReservedPorts = 20_000;
/** Any parameter applies to the service too, so it ranks just above other remote changes. */
const parameterTie = ties.remote + 5;

/** Returns the width of a range, and otherwise the last number, which is the most that a buffer may take. */
function measureCapacity(path: string, value: string): number {
  const numbers = value.split(' ').map(Number);
  const highest = numbers.at(-1) ?? 0;
  return path.endsWith('range') ? highest - (numbers[0] ?? 0) : highest;
}

function hindersService({ ports }: Context, [path, from, to]: ChangedFact): boolean {
  if (path.endsWith('port_start')) return coversNumber(ports, `${from}-${to}`);
  if (path.endsWith('reserved_ports'))
    return [...to.matchAll(/(\d+)-(\d+)/g)].some(
      ([, low, high]) => Number(high) - Number(low) > manyReservedPorts,
    );
  const left = measureCapacity(path, to);
  return (
    capacity.test(path) && left * severeCut <= measureCapacity(path, from) && left < ampleCapacity
  );
}

const nameParameter = (path: string): string => path.replaceAll('/', '.');

function planParameters(group: Group): Change['remedy'] {
  const [[first, old]] = group;
  if (hardening.test(first))
    return { reason: reasons.access, command: `sudo ${quoteWords('sysctl', `${first}=${old}`)}` };
  const steps = group.map(([path, from, to]) => {
    const set = (value: string) =>
      `${quoteWords('echo', value)} >${quoteWords(`/proc/sys/${path}`)}`;
    return { run: set(from), undo: set(to), look: quoteWords('cat', `/proc/sys/${path}`) };
  });
  return { steps, needsRestart: readAtStart.test(first) };
}

function describeParameters(context: Context, group: Group): Change {
  const [[first]] = group;
  const hinders = hindersService(context, group[0]);
  const change: Change = {
    subject: 'kernel',
    object: `sysctl:${nameParameter(first)}`,
    name: nameParameter(first),
    what: 'kernel parameter',
    diff: group.flatMap(([path, from, to]) =>
      formatDiff([`${nameParameter(path)} = ${from}`], [`${nameParameter(path)} = ${to}`]),
    ),
    tie: hinders ? ties.likely : parameterTie,
    why: hinders ? 'a limit on the service is much tighter' : undefined,
    clues: parameterErrors.filter(({ name }) => name.test(first)).map(({ error }) => error),
    remedy: planParameters(group),
  };
  return addSavedLines(context, change, (line) => {
    const assignment = nameParameter(line).replace(/\s*=/, '=');
    return group.some(([path]) => assignment.includes(`${nameParameter(path)}=`));
  });
}

export function compareParameters(context: Context): readonly Change[] {
  // Buffers for both directions are usually set together.
  const groups = groupBy(pairFacts(context, 'sysctl', ':'), (fact) =>
    hindersService(context, fact) ? fact[0].replace(/\/.*mem.*/, '') : fact[0],
  );
  return [...groups.values()].map((group) => describeParameters(context, group));
}
