// The checks of `engram-ops preflight`, applied to the collected facts. Pure functions.
import { type CheckResult, verdictOf } from '../../cli/check-list.ts';
import type { PreflightFacts } from './host-facts.ts';

/** Facts about the operator's own host. */
export type OperatorFacts = {
  /** First line of `TOOL --version` (`ssh -V`); null if the tool cannot be run. */
  readonly tools: Readonly<Record<'curl' | 'jq' | 'ssh', string | null>>;
  /** Exit code of `jq -e .` for empty input; null without jq. */
  readonly jqOnNothing: number | null;
};

export type HostReport = {
  readonly node: string;
  /** A string is the reason why there are no facts. */
  readonly facts: PreflightFacts | string;
};

export type Limits = {
  /** Free bytes required for the data directory. */
  readonly minFree: number;
  /** Largest allowed difference between two clocks, in milliseconds. */
  readonly maxSkew: number;
  /** Whether a cluster should be running: then peers must answer, otherwise the ports must be free. */
  readonly running: boolean;
  readonly ports: { readonly http: number; readonly swim: number };
};

/** At least one report. */
export function checkBeforehand(
  operator: OperatorFacts,
  reports: readonly HostReport[],
  limits: Limits,
): readonly CheckResult[] {
  const known = reports.flatMap(({ node, facts }) =>
    typeof facts === 'string' ? [] : [{ node, facts }],
  );
  const faults = (faultOf: (facts: PreflightFacts, node: string) => string | undefined) =>
    known.flatMap(({ node, facts }) => {
      const fault = faultOf(facts, node);
      return fault === undefined ? [] : [`${node}: ${fault}`];
    });
  const unreachable = reports.flatMap(({ node, facts }) =>
    typeof facts === 'string' ? [`${node}: ${facts}`] : [],
  );
  const all = `${reports.length} of ${reports.length} hosts`;
  return [
    ...toolChecks(operator),
    verdictOf('ssh reaches every host', unreachable, all),
    // If no host answered, the check must not pass.
    ...(known.length === 0
      ? []
      : [
          verdictOf(
            'sudo without a password',
            faults(({ sudo }) => (sudo ? undefined : '`sudo -n true` is refused')),
            all,
          ),
          verdictOf(
            'service manager',
            faults(({ systemctl }) => (systemctl ? undefined : 'no systemctl')),
            'systemctl everywhere',
          ),
          ...checkInstallations(known, limits),
          limits.running
            ? verdictOf(
                'nodes reach each other',
                faults((facts, node) => peerFault(facts, node, reports, limits.ports)),
                `HTTP on TCP ${limits.ports.http}, SWIM on UDP ${limits.ports.swim}`,
              )
            : verdictOf(
                'ports are free',
                faults(({ listening }) => portFault(listening, limits.ports)),
                `TCP ${limits.ports.http}, UDP ${limits.ports.swim}`,
              ),
        ]),
  ];
}

/** What hosts and pods have in common. At least one of them. */
export function checkInstallations(
  known: readonly Known[],
  { minFree, maxSkew }: Pick<Limits, 'minFree' | 'maxSkew'>,
): readonly CheckResult[] {
  const short = known.flatMap(({ node, facts }) => {
    const fault = diskFault(facts, minFree);
    return fault === undefined ? [] : [`${node}: ${fault}`];
  });
  const least = Math.min(...known.map(({ facts }) => facts.freeBytes ?? 0));
  return [
    versionCheck(known),
    verdictOf('disk space', short, `at least ${gibibytes(least)} free`),
    clockCheck(known, maxSkew),
  ];
}

function toolChecks({ tools, jqOnNothing }: OperatorFacts): readonly CheckResult[] {
  const missing = Object.entries(tools).flatMap(([tool, version]) =>
    version === null ? [`${tool} is not installed`] : [],
  );
  const versions = Object.values(tools).filter((version) => version !== null);
  const checks = [verdictOf('tools on this host', missing, versions.join(', '))];
  if (jqOnNothing === null) return checks;
  const name = 'jq on an empty answer';
  // jq before 1.7 exits with 0 for empty input, so `curl … | jq -e …` in a wait loop succeeds while the server is down.
  return jqOnNothing === 0
    ? [
        ...checks,
        {
          name,
          state: 'warn',
          detail: `${tools.jq} reports success for an empty answer with \`jq -e\`: your scripts need \`set -o pipefail\` and \`curl -f\`, or jq 1.7`,
        },
      ]
    : [...checks, { name, state: 'ok', detail: `\`jq -e\` fails with ${jqOnNothing}` }];
}

type Known = {
  readonly node: string;
  readonly facts: PreflightFacts;
};

function versionCheck(known: readonly Known[]): CheckResult {
  const name = 'engram is installed';
  const missing = known.filter(({ facts }) => facts.version === null).map(({ node }) => node);
  if (missing.length > 0) return { name, state: 'fail', detail: `not on ${missing.join(', ')}` };
  const versions = new Set(known.map(({ facts }) => facts.version));
  if (versions.size === 1) return { name, state: 'ok', detail: `${[...versions][0]} everywhere` };
  const each = known.map(({ node, facts }) => `${node} ${facts.version}`).join(', ');
  // This is normal during a rolling upgrade, so it is only a warning.
  return { name, state: 'warn', detail: `different versions: ${each}` };
}

function diskFault({ freeBytes, folder }: PreflightFacts, least: number): string | undefined {
  if (freeBytes === null) return 'did not report its free space';
  if (freeBytes >= least) return undefined;
  return `${gibibytes(freeBytes)} free in ${folder}, expected at least ${gibibytes(least)}`;
}

/**
 * The host read its clock between the start of the login and the arrival of the result. That gives an interval for its
 * offset. Two clocks differ by at least the gap between their intervals, and only this proven difference counts.
 */
function clockCheck(known: readonly Known[], limit: number): CheckResult {
  const name = 'clocks agree';
  const silent = known.filter(({ facts }) => facts.clock === null).map(({ node }) => node);
  if (silent.length > 0)
    return { name, state: 'fail', detail: `no clock was read on ${silent.join(', ')}` };
  const offsets = known.map(({ node, facts }) => {
    const [least, most] = facts.clock ?? [0, 0];
    return { node, least, most };
  });
  const ahead = offsets.reduce((a, b) => (b.least > a.least ? b : a));
  const behind = offsets.reduce((a, b) => (b.most < a.most ? b : a));
  const gap = Math.max(0, ahead.least - behind.most);
  if (gap <= limit) return { name, state: 'ok', detail: `within ${limit} ms` };
  return {
    name,
    state: 'fail',
    detail: `${ahead.node} is at least ${Math.round(gap)} ms ahead of ${behind.node}, expected at most ${limit} ms`,
  };
}

function peerFault(
  { peers, version }: PreflightFacts,
  node: string,
  reports: readonly HostReport[],
  ports: Limits['ports'],
): string | undefined {
  const faults = reports.flatMap(({ node: peer }) => {
    if (peer === node) return [];
    const found = peers.get(peer);
    return [
      ...(found?.http ? [] : [`TCP ${ports.http}`]),
      ...(found?.swim || version === null ? [] : [`UDP ${ports.swim}`]),
    ].map((port) => `${port} of ${peer}`);
  });
  return faults.length === 0 ? undefined : `no answer from ${faults.join(', ')}`;
}

function portFault(listening: ReadonlySet<string>, ports: Limits['ports']): string | undefined {
  const taken = [
    ...(listening.has(`tcp:${ports.http}`) ? [`TCP ${ports.http}`] : []),
    ...(listening.has(`udp:${ports.swim}`) ? [`UDP ${ports.swim}`] : []),
  ];
  return taken.length === 0 ? undefined : `${taken.join(' and ')} in use`;
}

function gibibytes(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}
