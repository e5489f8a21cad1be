// `preflight`: checks the prerequisites of a procedure. Read-only; exit code 0, or 1 if something is missing.

import { askReport } from '../../checks/health/ask.ts';
import { checkCluster } from '../../checks/health/checks.ts';
import { askHost, askOperator, type Host } from '../../checks/preflight/ask.ts';
import { checkBeforehand } from '../../checks/preflight/checks.ts';
import { type CheckResult, report } from '../../cli/check-list.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import type { KnownHost } from '../../client/connection.ts';
import { listedAddress } from '../../client/hosts-file.ts';
import { ports } from '../../client/ports.ts';
import type { Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';

export type PreflightOptions = {
  /** Host names, separated by commas or spaces. Default: all hosts of the test cluster. */
  readonly nodes?: string;
  /** False: there is no cluster yet. */
  readonly cluster?: string | false;
  readonly minFree: string;
  readonly maxSkew: string;
  readonly json?: boolean;
};

const sizes = { MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40 } as const;

export async function preflight(options: PreflightOptions): Promise<number> {
  const minFree = parseSize(options.minFree);
  const maxSkew = parseDuration(options.maxSkew, '--max-skew');
  const running = options.cluster !== false;
  const cluster = options.cluster === false ? process.env['ENGRAM_CLUSTER'] : options.cluster;
  const { locate, environment, testCluster, statefulSet } = await connect({
    nodes: options.nodes,
    cluster,
  });
  const targets = running ? await locate() : [];
  const conclude = async (checks: readonly CheckResult[]) =>
    report([...checks, ...(running ? [await healthCheck(targets)] : [])], options, 'Ready');
  if (statefulSet) {
    const { checkPods } = await import('../../checks/preflight/pods.ts');
    return await conclude(await checkPods(statefulSet, { minFree, maxSkew }));
  }
  const hosts = hostsOf(
    options.nodes ?? (running ? targets.map(({ node }) => node).join() : undefined),
    testCluster?.hosts ?? [],
  );
  const names = hosts.map(({ node }) => node);
  const [operator, reports] = await Promise.all([
    askOperator(environment),
    Promise.all(
      hosts.map((host) => {
        const peers = running ? names.filter((name) => name !== host.node) : [];
        return askHost(host, peers, ports, environment);
      }),
    ),
  ]);
  return await conclude(checkBeforehand(operator, reports, { minFree, maxSkew, running, ports }));
}

/** The health check as one line. `engram-ops health` shows each check. */
async function healthCheck(targets: readonly Target[]): Promise<CheckResult> {
  const reports = await Promise.all(targets.map(({ node, url }) => askReport(node, url)));
  const checks = checkCluster(reports);
  const failed = checks.filter(({ state }) => state === 'fail').map(({ name }) => `"${name}"`);
  const name = 'the cluster is healthy';
  if (failed.length === 0) return { name, state: 'ok', detail: `${checks.length} checks passed` };
  return { name, state: 'fail', detail: `failed: ${failed.join(', ')}; see \`engram-ops health\`` };
}

function hostsOf(nodes: string | undefined, known: readonly KnownHost[]): readonly Host[] {
  if (nodes === undefined) return known.map(({ id, address }) => ({ node: id, address }));
  const words = nodes
    .split(/[\s,]+/)
    .filter((word) => word !== '')
    .map((word) => word.replace(/^https?:\/\/([^/:]+)(?::\d+)?\/?$/, '$1'));
  // The names are used as words in remote shell commands, so anything else is refused.
  const wrong = words.find((word) => !/^[A-Za-z0-9][\w.-]*$/.test(word));
  if (wrong !== undefined || words.length === 0) {
    throw new Failure('usage', `Unexpected --nodes \`${nodes}\`, expected names of hosts`, {
      hint: 'such as `--nodes node-1,node-2,node-3`',
    });
  }
  return words.map((node) => {
    const address = known.find(({ id }) => id === node)?.address ?? listedAddress(node);
    return address === undefined ? { node } : { node, address };
  });
}

/** Returns bytes. */
function parseSize(text: string): number {
  const match = /^(\d+(?:\.\d+)?)(MiB|GiB|TiB)$/.exec(text);
  const unit = match?.[2] as keyof typeof sizes | undefined;
  if (unit !== undefined) return Number(match?.[1]) * sizes[unit];
  throw new Failure('usage', `Unexpected --min-free \`${text}\`, expected a size`, {
    hint: 'write a number with `MiB`, `GiB` or `TiB`, such as `20GiB`',
  });
}
