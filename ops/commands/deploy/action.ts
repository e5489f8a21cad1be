// `deploy`: turns empty hosts into a cluster. Each part checks whether it is done, so a second call continues.
import { installRecorder } from '../../../host/index.ts';
import { parseDuration } from '../../cli/duration.ts';
import { describeReason, Failure, Refusal } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { applySettings, writeSetting } from '../../cli/settings.ts';
import { waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { configPath, type Host, readHostFile } from '../../client/host-file.ts';
import { readMarks, refuseMarked } from '../../client/maintenance/store.ts';
import { get, post } from '../../client/node-api.ts';
import { ports } from '../../client/ports.ts';
import { reachRecorders } from '../../client/recorder.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import { engramWord, remoteOn } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import { awaitAllCopies, type Within } from '../../procedures/cluster-state.ts';
import {
  printPlan,
  recordCluster,
  runTasks,
  type Task,
  type WorkOptions,
} from '../../procedures/work.ts';
import { writeConfiguration } from './configuration.ts';

type Options = WorkOptions & { readonly within: string };

export async function deploy(nodes: readonly string[], options: Options): Promise<void> {
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  if (new Set(nodes).size < Math.max(3, nodes.length))
    throw new Failure('usage', 'Expected at least three different hosts', {
      hint: 'a smaller cluster does not survive the loss of one',
    });
  applySettings(process.env);
  const named = nodes.map((node) => `https://${node}:${ports.http}`).join(',');
  const connection = await connect({ nodes: named, seesOtherClusters: true });
  const urls = (await connection.targets('named')).map(({ url }) => url);
  const hosts = nodes.map((node) => ({
    node: connection.requireNode(node),
    environment: connection.environment,
  }));
  await requireNoOtherCluster(urls);
  refuseMarked(await readMarks(connection, nodes), undefined);
  await requireOneRelease(hosts);
  for (const host of hosts) await requireUnused(host, writeConfiguration(host.node, nodes));
  const tasks: readonly Task[] = [
    {
      what: `Write ${configPath} on each host, and check it`,
      run: () => Promise.all(hosts.map((host) => configure(host, nodes))),
    },
    {
      what: 'Start the service on each host, now and at every boot',
      run: () => Promise.all(hosts.map(start)),
    },
    {
      what: `Wait until every node sees all ${nodes.length}, and initialize the cluster`,
      run: () => initialize(connection, urls, within),
    },
    {
      what: "Save the cluster's id in your settings, and record the hosts",
      run: () => remember(connection, nodes, urls),
    },
  ];
  if (options.dryRun)
    return printPlan(
      options,
      `deploy a cluster on ${nodes.join(', ')}`,
      tasks.map(({ what }) => what),
    );
  await runTasks(tasks, options);
  if (options.json) printJson({ nodes, cluster_id: await readClusterId(urls) });
  else print(`The cluster is initialized with ${nodes.length} nodes`);
}

async function readClusterId([url = '']: readonly string[]): Promise<string | null> {
  return (await get(url, '/api/v1/cluster/members')).cluster_id ?? null;
}

async function requireNoOtherCluster(urls: readonly string[]): Promise<void> {
  const pinned = process.env['ENGRAM_CLUSTER_ID'];
  if (!pinned || pinned === (await readClusterId(urls).catch(describeReason))) return;
  throw new Refusal(`refused: your settings are those of another cluster, ${pinned}`, {
    hint: 'keep them; for a second cluster, use another account, or export XDG_CONFIG_HOME with a new folder',
  });
}

async function requireOneRelease(hosts: readonly Host[]): Promise<void> {
  const ask = ({ node, environment }: Host) =>
    remoteOn(node, environment).runOrThrow(
      `${engramWord} --version`,
      'does not have Engram installed',
    );
  const versions = (await Promise.all(hosts.map(ask))).map((text) => text.trim());
  if (new Set(versions).size > 1)
    throw new Refusal('refused: the hosts have different releases', {
      details: hosts.map(({ node }, at) => `${node}: ${versions[at]}`),
    });
}

/** A host that has exactly the configuration to be written was set up by an earlier call. */
async function requireUnused(host: Host, configuration: string): Promise<void> {
  const { node, environment } = host;
  const { bytes } = await readHostFile(host, configPath);
  if (bytes?.toString() === configuration) return;
  if (bytes !== null)
    throw new Refusal(`refused: ${node} has a configuration already`, {
      hint: `find out who wrote ${configPath} there, and move it aside`,
    });
  const { code, out, err } = await remoteOn(node, environment).run(
    `sudo -n ${engramWord} data --require-empty`,
  );
  if (code !== 0)
    throw new Refusal(`refused: ${node} has data`, {
      details: [`${out}${err}`.trim()],
      hint: 'find out whether anybody needs it, and move it aside',
    });
}

/** The check runs as the service's user, because it reads the keys and the certificate as the node would. */
async function configure({ node, environment }: Host, nodes: readonly string[]): Promise<void> {
  const remote = remoteOn(node, environment);
  await remote.writeConfig(writeConfiguration(node, nodes));
  await remote.runOrThrow(
    `sudo -n -u engram ${engramWord} config check --no-host`,
    'would not start with its configuration',
  );
}

async function start({ node, environment }: Host): Promise<void> {
  await remoteOn(node, environment).runOrThrow(
    'sudo systemctl enable --no-reload --now engram',
    'did not start its service',
  );
}

async function initialize(
  connection: Connection,
  urls: readonly string[],
  within: Within,
): Promise<void> {
  const seesAll = async (url: string): Promise<boolean> => {
    const { members } = await get(url, '/api/v1/cluster/members');
    return members.filter(({ state }) => state === 'alive').length === urls.length;
  };
  await waitFor(
    async () => (await Promise.all(urls.map(seesAll))).every(Boolean),
    within.ms,
    () =>
      `The nodes did not find each other within ${within.words}. They need UDP ${ports.swim} and TCP ${ports.http} between them`,
  );
  const body = { expected_nodes: urls.length };
  await retryConflicts(() => post(urls[0] ?? '', '/api/v1/cluster/initialize', body), within.ms);
  await awaitAllCopies(connection, within);
}

async function remember(
  connection: Connection,
  nodes: readonly string[],
  urls: readonly string[],
): Promise<void> {
  const id = await readClusterId(urls);
  if (id === null)
    throw new Failure('could-not', 'The cluster has no id yet', {
      hint: 'run the same command again',
    });
  writeSetting(process.env, 'ENGRAM_CLUSTER_ID', id);
  const { failure } = await installRecorder(reachRecorders(nodes, connection.environment));
  if (failure) process.stderr.write(`note: no recorder on ${failure.message}\n`);
  await recordCluster(connection);
}
