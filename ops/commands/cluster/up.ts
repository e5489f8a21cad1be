// `cluster up`: claims a name, starts the supervisor and prints the result.
import { resolve } from 'node:path';
import * as shlex from 'shlex';
import {
  draftRecord,
  type Isolation,
  kindOf,
  whyNoNamespaces,
  whyNoPacketFilter,
} from '../../../lab/index.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { interruptible } from '../../cli/interruption.ts';
import { dim, print, printJson, table } from '../../cli/output.ts';
import {
  asFailure,
  type ClusterSpec,
  checkClusterName,
  clusterFiles,
  clusters,
  createHome,
  type Installed,
  launchCluster,
  makeSecrets,
  operatorPrefix,
  outsidePid,
  type Profile,
  plainOperatorPrefix,
  provideBase,
  provideExtraLayers,
  type Ready,
  readRelease,
  reuseIdleMachines,
  whyNoMachines,
  withRoomIn,
} from '../../testbed/index.ts';
import { drawWorld, type World, type WorldOptions } from './world/draw.ts';

export type UpOptions = WorldOptions & {
  readonly version?: string;
  readonly name?: string;
  readonly profile: Profile;
  readonly hosts: keyof typeof isolationOf | 'namespaces-or-loopback';
  readonly livedIn?: true | NonNullable<ClusterSpec['livedIn']>['firewall'];
  readonly keys?: boolean;
  readonly tls?: boolean;
  readonly monitoring?: boolean;
  readonly notifications?: string;
  readonly samples?: string;
  readonly installed: Installed;
  readonly reuseWhile?: string;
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

/** Timers do not support much longer delays. */
const longestTtlMs = 168 * 3_600_000;

export async function clusterUp(options: UpOptions): Promise<void> {
  const began = performance.now();
  checkClusterName(options.name);
  const drawn = drawWorld(options);
  const version = readRelease(options.version);
  const ttl = parseDuration(options.ttl, '--ttl');
  if (ttl > longestTtlMs)
    throw new Failure('usage', `Unexpected --ttl \`${options.ttl}\`, expected at most 168h`);
  const { hosts, installed } = options;
  if (installed !== 'all' && options.start)
    throw new Failure(
      'usage',
      'Unexpected --installed without --no-start: the nodes could not start',
    );
  const home = createHome();
  const isolation =
    hosts === 'namespaces-or-loopback'
      ? await preferNamespaces()
      : await requireAvailable(isolationOf[hosts], home);
  if (installed !== 'all' && isolation !== 'machine')
    throw new Failure('could-not', 'Only machines can be without Engram', {
      hint: 'add `--hosts machines`',
    });
  const world = fitToHosts(drawn, options, isolation);
  const monitoring = readMonitoring(options, isolation);
  const base = isolation === 'machine' ? await provideBase() : undefined;
  const livedIn = await prepareLivedIn(options, world, base);
  const secrets = options.keys ? await makeSecrets() : undefined;
  const { profile, start, tls = false } = options;
  // Monitoring runs in the supervisor until that ends, and an installation or a neighbour changes too much for a reset.
  const isReusable = base !== undefined && installed === 'all' && !monitoring && !livedIn;
  const owner = isReusable ? options.reuseWhile : undefined;
  const hostsAre = { version, start, base, secrets, tls, installed, monitoring, owner, livedIn };
  const { nodes, spares, spaces, dataVolume } = world;
  const { folder, ready } = await startCluster(home, options.name, {
    ...hostsAre,
    nodes: nodes.length,
    spaces,
    dataVolume,
    record: {
      // The name is chosen later.
      ...draftRecord('', isolation, ttl),
      profile,
      ...(secrets && { apiKey: secrets.apiKey }),
      hosts: [...nodes, ...spares].map((id) => ({ id, address: '', url: '' })),
    },
  });
  const started = Math.round(performance.now() - began);
  if (isolation === 'loopback') process.stderr.write(loopbackWarning);
  if (options.json) printJson(asJson(ready, world, folder, started));
  else print(asText(ready, world, started));
}

async function prepareLivedIn(
  { livedIn }: UpOptions,
  { seed }: World,
  base: ClusterSpec['base'],
): Promise<ClusterSpec['livedIn']> {
  if (livedIn === undefined) return undefined;
  if (base === undefined)
    throw new Failure('could-not', 'Only machines can be lived in', {
      hint: 'add `--hosts machines`, or omit --lived-in',
    });
  return {
    seed,
    firewall: livedIn === true ? undefined : livedIn,
    layers: await provideExtraLayers(base),
  };
}

function fitToHosts(world: World, { dataVolume }: UpOptions, isolation: Isolation): World {
  if (isolation === 'machine') return world;
  if (dataVolume !== 'yes') return { ...world, dataVolume: false };
  throw new Failure('could-not', 'Only machines can have a volume for the data', {
    hint: 'add `--hosts machines`, or omit --data-volume',
  });
}

async function startCluster(
  home: string,
  name: string | undefined,
  spec: ClusterSpec,
): Promise<{ readonly folder: string; readonly ready: Ready }> {
  // Idle machines keep the name of their first cluster.
  const reused = spec.owner && name === undefined ? await reuseIdleMachines(spec) : undefined;
  if (reused !== undefined) return reused;
  return await interruptible(async (interrupted) => {
    clusters.sweep(home);
    return await withRoomIn(home, () => launchCluster(home, name, spec, interrupted));
  });
}

function readMonitoring(
  { monitoring, notifications, samples, start }: UpOptions,
  isolation: Isolation,
): ClusterSpec['monitoring'] {
  // A variable may ask for it in all fixtures, and hosts without nodes cannot be watched.
  if (!monitoring || !start) return undefined;
  if (!kindOf({ isolation }).isIsolated)
    throw new Failure('could-not', 'Prometheus can only watch nodes with a network of their own', {
      hint: 'use `--hosts namespaces` or `--hosts machines`, or omit --monitoring',
    });
  return {
    log: notifications === undefined ? undefined : resolve(notifications),
    samples: samples === undefined ? undefined : resolve(samples),
  };
}

async function requireAvailable(wish: Isolation, home: string): Promise<Isolation> {
  if (wish === 'loopback') return wish;
  const reason = await (wish === 'machine' ? whyNoMachines(home) : probeNamespaces());
  if (reason === undefined) return wish;
  if (wish === 'machine')
    throw new Failure('could-not', `This system cannot run machines: ${reason}`, {
      hint: 'or use `--hosts namespaces`',
    });
  throw new Failure('could-not', `This machine does not allow namespaces: ${reason}`, {
    hint: 'or, if commands on the nodes may change your own files, use `--hosts loopback` or ENGRAM_TEST_HOSTS=loopback',
  });
}

async function preferNamespaces(): Promise<Isolation> {
  const reasons = await Promise.all([
    probeNamespaces(),
    // On loopback, the nodes filter their traffic themselves.
    whyNoPacketFilter(),
  ]);
  const reason = reasons.find(Boolean);
  if (reason === undefined) return 'namespace';
  process.stderr.write(
    `engram-ops: namespaces are not available (${reason}), so each node gets its own loopback address\n`,
  );
  return 'loopback';
}

function probeNamespaces(): Promise<string | undefined> {
  return whyNoNamespaces().catch((error: unknown) => Promise.reject(asFailure(error)));
}

function asJson({ record, nodes }: Ready, world: World, folder: string, started: number) {
  const directory = process.cwd();
  return {
    cluster: record.name,
    isolation: record.isolation,
    profile: record.profile,
    shell: shlex.join(operatorPrefix(record, folder, directory)),
    operator_shell: shlex.join(
      plainOperatorPrefix(record, folder, { directory, members: world.nodes }),
    ),
    record:
      record.isolation === 'machine'
        ? shlex.join([
            'curl',
            '-sS',
            '--fail-with-body',
            '--noproxy',
            '*',
            '--unix-socket',
            clusterFiles(folder).socket,
            'http://localhost/record',
          ])
        : '',
    seed: world.seed ?? null,
    nodes: record.hosts.map(({ id, url }) => {
      const pid = outsidePid(record, nodes.find((node) => node.id === id)?.pid);
      return { id, url, ...(pid === undefined ? {} : { pid }) };
    }),
    spares: world.spares,
    spaces: world.spaces,
    drawn_order: world.drawnOrder,
    data_volume: world.dataVolume,
    ...(record.monitoring && { monitoring: record.monitoring }),
    started_ms: started,
    folder,
  };
}

function asText({ record, nodes }: Ready, world: World, started: number): string {
  const rows = record.hosts.map(({ id, url }) => {
    const node = nodes.find((candidate) => candidate.id === id);
    return [id, node?.state, url, outsidePid(record, node?.pid)];
  });
  return [
    `Cluster ${record.name} is up after ${started} ms  ${dim(`${record.isolation} · ${record.profile} profile`)}`,
    table(['NODE', 'STATE', 'URL', 'PID'], rows),
    ...(world.seed === undefined ? [] : [describeDraw(world)]),
    dim(`Work in it: engram-ops cluster exec --cluster ${record.name} -- bash`),
    dim(`Stop it:    engram-ops cluster down --cluster ${record.name}`),
  ].join('\n');
}

function describeDraw({ seed, spaces, dataVolume }: World): string {
  const volume = dataVolume ? ' · the data has a volume of its own' : '';
  return `Seed ${seed} · spaces: ${spaces.join(', ') || 'none'}${volume}`;
}
