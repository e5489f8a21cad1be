// `deploy`: observes the empty hosts, and carries out the plan.
import { installRecorder } from '../../../host/index.ts';
import { Failure } from '../../cli/failure.ts';
import { applySettings, readSettings, writeSetting } from '../../cli/settings.ts';
import { waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { listConfigErrors } from '../../client/edit/config.ts';
import { sumSecret } from '../../client/host-data.ts';
import { configPath, type Host, readHostFile } from '../../client/host-file.ts';
import { get, post } from '../../client/node-api.ts';
import { ports } from '../../client/ports.ts';
import { reachRecorders } from '../../client/recorder.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import { engramWord, remoteOn } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import {
  awaitAllCopies,
  parseWithin,
  readCluster,
  type Within,
} from '../../procedures/cluster-state.ts';
import {
  type DeploymentOutcome,
  type DeploymentState,
  type DeploymentTask,
  deploymentRules,
  type NewHost,
} from '../../procedures/deployment.ts';
import { runProcedure } from '../../procedures/frame.ts';
import type { Access } from '../../procedures/rules.ts';
import { note, openTerminal, type WorkOptions } from '../../procedures/terminal.ts';
import { secretPath, writeConfiguration } from './configuration.ts';

type Options = WorkOptions & { readonly within: string };

export async function deploy(nodes: readonly string[], options: Options): Promise<void> {
  const within = parseWithin(options.within);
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
  const acts: Readonly<Record<DeploymentTask['kind'], () => Promise<unknown>>> = {
    configure: () => Promise.all(hosts.map((host) => configure(host, nodes))),
    'start-all': () => Promise.all(hosts.map(start)),
    initialize: () => initialize(connection, urls, within),
    remember: () => remember(connection, nodes, urls),
  };
  const access: Access<DeploymentState, DeploymentTask, DeploymentOutcome> = {
    observe: async () => ({
      hosts: await Promise.all(hosts.map((host) => readNewHost(host, nodes))),
      pinnedId: readPinnedId(),
      foundId: await readClusterId(urls).catch(toNoCluster),
    }),
    act: ({ kind }) => acts[kind](),
    measure: async () => ({ cluster: await readCluster(connection), pinnedId: readPinnedId() }),
  };
  await runProcedure({ rules: deploymentRules(nodes), access }, openTerminal(connection), options);
}

function readPinnedId(): string | null {
  return readSettings(process.env).get('ENGRAM_CLUSTER_ID')?.value || null;
}

async function readClusterId([url = '']: readonly string[]): Promise<string | null> {
  return (await get(url, '/api/v1/cluster/members')).cluster_id ?? null;
}

function toNoCluster(error: unknown): null {
  if (error instanceof Failure) return null;
  throw error;
}

async function readNewHost(host: Host, nodes: readonly string[]): Promise<NewHost> {
  const { node, environment } = host;
  const remote = remoteOn(node, environment);
  const wanted = writeConfiguration(node, nodes);
  const version = await remote.runOrThrow(
    `${engramWord} --version`,
    'does not have Engram installed',
  );
  const [{ bytes }, secret] = await Promise.all([
    readHostFile(host, configPath),
    sumSecret(host, secretPath),
  ]);
  const about = { node, version: version.trim(), secret };
  if (bytes !== null) {
    const configuration = bytes.toString() === wanted ? 'ours' : 'other';
    return { ...about, configuration, data: null, errors: [] };
  }
  const [{ code, out, err }, errors] = await Promise.all([
    remote.run(`sudo -n ${engramWord} data --require-empty`),
    listConfigErrors(host, wanted),
  ]);
  const data = code === 0 ? null : `${out}${err}`.trim();
  return { ...about, configuration: 'none', data, errors };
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
  if (failure) note(`no recorder on ${failure.message}`);
}
