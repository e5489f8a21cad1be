// Low limits of the service. They protect the host's other programs, so one is a finding only if the node has hit it.
import type { Exit, Limit, NodeFacts, Service } from '../facts.ts';
import { type Blame, blameDirective, findDirective } from './directives.ts';
import { type Finding, finding, on, size } from './finding.ts';
import { untilRestart } from './situation.ts';

type Rule = {
  readonly directive: string;
  /** Below this, a node with few clients and little data already suffers. */
  readonly least: number;
  readonly enough: string;
  /** In the result, the status or the last error of a failure. */
  readonly sign?: RegExp;
  /** Below this, the runtime fails with errors of any kind. */
  readonly fatal?: number;
  describe(value: number): string;
};

const rules: Readonly<Record<Limit, Rule>> = {
  openFiles: {
    ...{ directive: 'LimitNOFILE', least: 4_096, fatal: 32, enough: '65536' },
    sign: /EMFILE|too many open/i,
    describe: (value) => `${value} open files`,
  },
  memory: {
    ...{ directive: 'MemoryMax', least: 256 * 2 ** 20, enough: '512M' },
    sign: /^oom-kill/,
    describe: (value) => `${size(value)} of memory`,
  },
  addressSpace: {
    ...{ directive: 'LimitAS', least: 16 * 2 ** 30, fatal: 2 ** 30, enough: '64G' },
    sign: /out of memory|OOM|ENOMEM|bad_alloc/,
    describe: (value) => `${size(value)} of address space`,
  },
  fileSize: {
    ...{ directive: 'LimitFSIZE', least: 2 ** 30, enough: '16G' },
    sign: /EFBIG|XFSZ|too large/i,
    describe: (value) => `files of ${size(value)}`,
  },
  tasks: {
    ...{ directive: 'TasksMax', least: 32, fatal: 12, enough: '512' },
    sign: /EAGAIN|thread|fork/,
    describe: (value) => `${value} threads`,
  },
  cpus: {
    ...{ directive: 'CPUQuota', least: 0.5, enough: '100%' },
    describe: (value) => `${Math.round(value * 100)} % of one CPU`,
  },
};

/** A limit that is not low was chosen for this host, and gets no suggestion. */
export function blameLimit(service: Service, limit: Limit, failure: Exit | undefined): Blame {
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
  return blameDirective('limit', directive, isLow ? `${directive.name}=${enough}` : undefined);
}

export function findLowLimits(
  node: NodeFacts,
  service: Service,
  failure: Exit | undefined,
): readonly Finding[] {
  const said = failure
    ? `${failure.result} ${failure.status} ${failure.error}`
    : (node.host?.log ?? []).slice(-10).join('\n');
  return (Object.keys(rules) as Limit[]).flatMap((limit) => {
    const { least, fatal = 0, sign, describe } = rules[limit];
    const value = service.limits[limit];
    if (value === null || value >= least) return [];
    const isHit = service.reached?.includes(limit) || sign?.test(said) || value < fatal;
    const { object, suggestion } = blameLimit(service, limit, failure);
    return finding('service-limited', isHit ? untilRestart(node) : 'notice', node, {
      object,
      suggestion: isHit ? suggestion : undefined,
      evidence: [`The service is limited to ${describe(value)} by ${object?.name}`],
      command: on(node, 'systemctl', 'cat', 'engram'),
    });
  });
}
