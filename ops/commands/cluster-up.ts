// `cluster up`: claims a name, starts the supervisor and prints the result.
import { resolve } from 'node:path';
import { parseDuration } from '../duration.ts';
import { Failure } from '../failure.ts';
import { interruptible } from '../interruption.ts';
import { operatorPrefix } from '../isolation/place.ts';
import { whyNoNamespaces } from '../isolation/probe.ts';
import { provideBase } from '../machines/base.ts';
import { whyNoMachines } from '../machines/probe.ts';
import { dim, print, printJson, table } from '../output.ts';
import { readRelease } from '../releases.ts';
import { claimCluster } from '../state/claim.ts';
import { createHome } from '../state/home.ts';
import { withRoomIn } from '../state/no-room.ts';
import { identifyProcess, pidView } from '../state/process.ts';
import type { ClusterRecord, Isolation, Profile } from '../state/record.ts';
import { sweep } from '../state/sweep.ts';
import type { NodeStatus } from '../supervisor/control-contract.ts';
import { launchSupervisor } from '../supervisor/launch.ts';
import type { Installed, Order, Ready } from '../supervisor/order.ts';
import { reuseIdleMachines } from '../supervisor/reuse.ts';
import { makeSecrets } from '../supervisor/secrets.ts';
import { outsidePid } from '../visible-pid.ts';
import { quoteWord } from '../words.ts';

export type UpOptions = {
  readonly nodes: string;
  readonly version?: string;
  readonly name?: string;
  readonly profile: Profile;
  /** Takes precedence over `isolation`, the older option, which does not support machines. */
  readonly hosts?: keyof typeof isolationOf | 'auto';
  readonly isolation: Isolation | 'auto';
  readonly start: boolean;
  readonly keys?: boolean;
  readonly tls?: boolean;
  readonly monitoring?: boolean;
  readonly notifications?: string;
  readonly samples?: string;
  readonly installed: Installed;
  readonly reuseWhile?: string;
  readonly spare: string;
  readonly spaces: string;
  readonly ttl: string;
  readonly json?: boolean;
};

const isolationOf = {
  machines: 'machine',
  namespaces: 'namespace',
  loopback: 'loopback',
} as const satisfies Readonly<Record<string, Isolation>>;

const loopbackWarning =
  'engram-ops: on loopback, nodes are not kept apart from this machine: a command on a node can change your files. Only `sudo` is guarded: it refuses paths outside the node\n';

const mostNodes = 100;
const mostSpaces = 1_000;
/** Milliseconds. Timers do not support much longer delays. */
const longestTtl = 168 * 3_600_000;

export async function clusterUp(options: UpOptions): Promise<void> {
  const began = performance.now();
  const nodes = readCount(options.nodes, '--nodes', 1, mostNodes);
  const spaces = readCount(options.spaces, '--spaces', 0, mostSpaces);
  const spare = readCount(options.spare, '--spare', 0, mostNodes - nodes);
  const version = readRelease(options.version);
  const ttl = parseDuration(options.ttl, '--ttl');
  if (ttl > longestTtl)
    throw new Failure('usage', `Unexpected --ttl \`${options.ttl}\`, expected at most 168h`);
  if (spaces > 0 && !options.start) {
    throw new Failure('usage', 'Unexpected --spaces with --no-start: spaces need running nodes', {
      hint: 'omit one of them',
    });
  }
  const { hosts = 'auto', installed } = options;
  if (installed !== 'all' && options.start)
    throw new Failure(
      'usage',
      'Unexpected --installed without --no-start: the nodes could not start',
    );
  const home = createHome();
  const wish = hosts === 'auto' ? options.isolation : isolationOf[hosts];
  const isolation = await decideIsolation(wish, home);
  if (installed !== 'all' && isolation !== 'machine')
    throw new Failure('could-not', 'Only machines can be without Engram', {
      hint: 'add `--hosts machines`',
    });
  const monitoring = readMonitoring(options, isolation);
  const base = isolation === 'machine' ? await provideBase() : undefined;
  const secrets = options.keys ? await makeSecrets() : undefined;
  const { profile, start, tls = false } = options;
  // Monitoring runs in the supervisor until that ends, and installing Engram changes too much for a reset.
  const isReusable = base !== undefined && installed === 'all' && !monitoring;
  const owner = isReusable ? options.reuseWhile : undefined;
  const hostsAre = { nodes, version, start, spaces, base, secrets, tls, installed, monitoring };
  const { folder, ready } = await startCluster(home, options.name, (name) => ({
    ...{ ...hostsAre, owner },
    record: draftRecord({
      ...{ name, isolation, profile, nodes: nodes + spare, ttl },
      apiKey: secrets?.apiKey,
    }),
  }));
  const started = Math.round(performance.now() - began);
  const shell = operatorPrefix(ready.record, folder, process.cwd()).map(quoteWord).join(' ');
  if (isolation === 'loopback') process.stderr.write(loopbackWarning);
  if (options.json) printJson({ ...asJson(ready.record, ready.nodes, shell, started), folder });
  else print(asText(ready.record, ready.nodes, started));
}

async function startCluster(
  home: string,
  name: string | undefined,
  orderFor: (name: string) => Order,
): Promise<{ readonly folder: string; readonly ready: Ready }> {
  const order = orderFor('');
  // Idle machines keep the name of their first cluster.
  const reused = order.owner && name === undefined ? await reuseIdleMachines(order) : undefined;
  if (reused !== undefined) return reused;
  return await interruptible(async (interrupted) => {
    sweep(home);
    return await withRoomIn(home, async () => {
      const { folder, record } = claimCluster(home, name, (free) => orderFor(free).record);
      return { folder, ready: await launchSupervisor(folder, { ...order, record }, interrupted) };
    });
  });
}

function readMonitoring(
  { monitoring, notifications, samples, start }: UpOptions,
  isolation: Isolation,
): Order['monitoring'] {
  // A variable may ask for it in all fixtures, and hosts without nodes cannot be watched.
  if (!monitoring || !start) return undefined;
  if (isolation === 'loopback')
    throw new Failure('could-not', 'Prometheus can only watch nodes with a network of their own', {
      hint: 'use `--hosts namespaces` or `--hosts machines`, or omit --monitoring',
    });
  return {
    log: notifications === undefined ? undefined : resolve(notifications),
    samples: samples === undefined ? undefined : resolve(samples),
  };
}

async function decideIsolation(wish: Isolation | 'auto', home: string): Promise<Isolation> {
  if (wish === 'loopback') return 'loopback';
  if (wish === 'machine') {
    const reason = await whyNoMachines(home);
    if (reason === undefined) return wish;
    throw new Failure('could-not', `This system cannot run machines: ${reason}`, {
      hint: 'install `systemd-container mmdebstrap` and run as root, or use `--hosts namespaces`',
    });
  }
  const reason = await whyNoNamespaces();
  if (reason === undefined) return 'namespace';
  if (wish === 'auto') {
    process.stderr.write(
      `engram-ops: namespaces are not available (${reason}), so each node gets its own loopback address\n`,
    );
    return 'loopback';
  }
  throw new Failure('could-not', `This machine does not allow namespaces: ${reason}`, {
    hint: 'use `--isolation loopback`, or allow unprivileged user namespaces',
  });
}

function draftRecord(given: {
  readonly name: string;
  readonly isolation: Isolation;
  readonly profile: Profile;
  readonly nodes: number;
  readonly ttl: number;
  readonly apiKey: string | undefined;
}): ClusterRecord {
  const keeper = identifyProcess(process.pid);
  if (keeper === undefined) throw new Error('this process cannot see itself');
  const { name, isolation, profile } = given;
  const createdAt = Date.now();
  const ids = Array.from({ length: given.nodes }, (_, index) => `node-${index + 1}`);
  return {
    name,
    phase: 'starting',
    keeper,
    pidView: pidView(),
    isolation,
    profile,
    createdAt,
    endsAt: createdAt + given.ttl,
    place: {},
    ...(given.apiKey === undefined ? {} : { apiKey: given.apiKey }),
    hosts: ids.map((id) => ({ id, address: '', url: '' })),
  };
}

function asJson(
  record: ClusterRecord,
  nodes: readonly NodeStatus[],
  shell: string,
  started: number,
) {
  return {
    cluster: record.name,
    isolation: record.isolation,
    profile: record.profile,
    shell,
    nodes: record.hosts.map(({ id, url }) => {
      const pid = outsidePid(record, nodes.find((node) => node.id === id)?.pid);
      return { id, url, ...(pid === undefined ? {} : { pid }) };
    }),
    ...(record.monitoring && { monitoring: record.monitoring }),
    started_ms: started,
  };
}

function asText(record: ClusterRecord, nodes: readonly NodeStatus[], started: number): string {
  const rows = record.hosts.map(({ id, url }) => {
    const node = nodes.find((candidate) => candidate.id === id);
    return [id, node?.state, url, outsidePid(record, node?.pid)];
  });
  return [
    `Cluster ${record.name} is up after ${started} ms  ${dim(`${record.isolation} · ${record.profile} profile`)}`,
    table(['NODE', 'STATE', 'URL', 'PID'], rows),
    dim(`Work in it: engram-ops cluster exec --cluster ${record.name} -- bash`),
    dim(`Stop it:    engram-ops cluster down --cluster ${record.name}`),
  ].join('\n');
}

function readCount(text: string, option: string, least: number, most: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= least && value <= most) return value;
  throw new Failure(
    'usage',
    `Unexpected ${option} \`${text}\`, expected a number from ${least} to ${most}`,
  );
}
