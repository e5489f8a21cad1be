// Low limits of the service. They protect the host's other programs, so one is a finding only if the service has hit it.

import { findFamily, type Limit } from '../model/directives.ts';
import { blameDirective, findDirective } from './directives.ts';
import type { Exit, Service } from './facts.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatCommand, formatSize } from './format.ts';
import { type Blame, rateUntilRestart, type UnitView } from './view.ts';

type Rule = {
  readonly directive: string;
  /** Below this, a service with few clients and little data may already suffer. */
  readonly least: number;
  readonly enough: string;
  describe(value: number): string;
};

const rules: Readonly<Record<Limit, Rule>> = {
  openFiles: {
    directive: 'LimitNOFILE',
    least: 4_096,
    enough: '65536',
    describe: (value) => `${value} open files`,
  },
  memory: {
    directive: 'MemoryMax',
    least: 256 * 2 ** 20,
    enough: '512M',
    describe: (value) => `${formatSize(value)} of memory`,
  },
  addressSpace: {
    directive: 'LimitAS',
    least: 16 * 2 ** 30,
    enough: '64G',
    describe: (value) => `${formatSize(value)} of address space`,
  },
  fileSize: {
    directive: 'LimitFSIZE',
    least: 2 ** 30,
    enough: '16G',
    describe: (value) => `files of ${formatSize(value)}`,
  },
  tasks: {
    directive: 'TasksMax',
    least: 32,
    enough: '512',
    describe: (value) => `${value} threads`,
  },
  cpus: {
    directive: 'CPUQuota',
    least: 0.5,
    enough: '100%',
    describe: (value) => `${Math.round(value * 100)} % of one CPU`,
  },
};

/** A service that runs has complained about a limit if one of its last lines does. */
const recentLines = 10;

/** A limit that is not low was chosen for this host, and gets no suggestion. */
export function blameLimit(
  unit: string,
  service: Service,
  limit: Limit,
  failure: Exit | undefined,
): Blame {
  const value = service.limits[limit];
  if (value === null) return {};
  const { least, enough, directive: usual } = rules[limit];
  // MemoryHigh throttles, and MemoryMax kills.
  const isThrottled = limit === 'memory' && failure?.result !== 'oom-kill';
  const directive =
    (isThrottled ? findDirective(service, 'MemoryHigh') : undefined) ??
    findDirective(service, usual);
  if (directive === undefined) return { object: { kind: 'limit', name: usual } };
  // The value is the lower of the two memory limits.
  const isLow =
    value < least && !(limit === 'memory' && /[GT%]|infinity/.test(directive.line ?? ''));
  const replacement = isLow ? `${directive.name}=${enough}` : undefined;
  return blameDirective(unit, 'limit', directive, replacement);
}

export function checkLimits(
  host: UnitView,
  service: Service,
  failure: Exit | undefined,
): readonly Finding[] {
  const { unit, fatalLimits } = host.traits;
  const said = failure
    ? `${failure.result} ${failure.status} ${failure.error}`
    : host.log
        .slice(-recentLines)
        .map(({ text }) => text)
        .join('\n');
  return (Object.keys(rules) as Limit[]).flatMap((limit) => {
    const { directive, least, describe } = rules[limit];
    const value = service.limits[limit];
    if (value === null || value >= least) return [];
    const isHit =
      service.reached?.includes(limit) ||
      findFamily(directive).exceeded?.test(said) ||
      value < (fatalLimits?.[limit] ?? 0);
    const { object, suggestion } = blameLimit(unit, service, limit, failure);
    return createFinding('service-limited', isHit ? rateUntilRestart(host) : 'notice', host, {
      object,
      suggestion: isHit ? suggestion : undefined,
      evidence: [`The service is limited to ${describe(value)} by ${object?.name}`],
      command: formatCommand(host, 'systemctl', 'cat', unit),
    });
  });
}
