/** Runs Prometheus, Alertmanager and the blackbox exporter beside the nodes of a test cluster, with the shipped files. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, cpSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../failure.ts';
import { call } from '../http.ts';
import { clusterFiles, programs } from '../layout.ts';
import { orderPath } from '../node-api.ts';
import { type ClusterRecord, type MonitoringRecord, usesTls } from '../state/record.ts';
import { waitUntil } from '../wait.ts';
import { backfill, type TestPrometheus } from './backfill.ts';
import { startReceiver } from './receiver.ts';
import {
  alertmanagerFile,
  blackboxFile,
  monitoringPorts,
  prometheusFile,
  type Site,
} from './test-files.ts';

/** Milliseconds for the programs to answer. */
const readyDeadline = 30_000;

export type MonitoringOrder = {
  readonly record: ClusterRecord;
  readonly folder: string;
  /** IP address at which the operator reaches the programs. */
  readonly address: string;
  /** How many of the hosts have a node. */
  readonly nodes: number;
  /** A file for the notifications, which outlives the cluster. */
  readonly log: string | undefined;
  /** A folder for the samples, which outlives the cluster. */
  readonly samples: string | undefined;
};

/** Starts everything. The programs end with the cluster's namespaces. */
export async function startMonitoring(order: MonitoringOrder): Promise<MonitoringRecord> {
  const { record, folder, address, log } = order;
  const members = record.hosts.slice(0, order.nodes);
  const [first] = members;
  if (first !== undefined) await writeProbe(first.url);
  const root = join(folder, 'monitoring');
  // Copies, because a drill may spoil one.
  cpSync(join(programs.deployments, 'prometheus'), root, { recursive: true });
  const write = (name: string, text: string): string => {
    const path = join(root, name);
    writeFileSync(path, text, { mode: 0o600 });
    return path;
  };
  const site: Site = {
    address,
    nodes: members.map(({ id }) => id),
    rules: root,
    ca: usesTls(record) ? clusterFiles(folder).ca : undefined,
    keyFile: record.apiKey === undefined ? undefined : write('api-key', record.apiKey),
    slackUrlFile: write('slack-url', `http://${address}:${monitoringPorts.receiver}/slack`),
    pagerKeyFile: write('pager-key', 'of a test cluster'),
  };
  const shipped = (path: string): string => readFileSync(join(programs.deployments, path), 'utf8');
  const config = write(
    'prometheus.yml',
    prometheusFile(shipped('prometheus/prometheus.yml'), site),
  );
  const prometheus = await startPrometheus(root, config, order);
  startReceiver(address, monitoringPorts.receiver, log, (alert) => backfill(prometheus, alert));
  await Promise.all([
    run(root, 'prometheus-blackbox-exporter', [
      `--config.file=${write('blackbox.yml', blackboxFile(shipped('blackbox/blackbox.yml'), site))}`,
      listen(monitoringPorts.blackbox),
    ]),
    run(root, 'prometheus-alertmanager', [
      `--config.file=${write('alertmanager.yml', alertmanagerFile(shipped('alertmanager/alertmanager.yml'), site))}`,
      `--storage.path=${root}/alertmanager`,
      '--cluster.listen-address=',
      listen(monitoringPorts.alertmanager),
    ]),
  ]);
  const alertmanager = `http://${address}:${monitoringPorts.alertmanager}`;
  await awaitAnswer(`${alertmanager}/-/ready`, root);
  // The steady state: a fault before the first probes would raise the alert for missing data.
  const probed = `sum(probe_success) + sum(up{job="engram"}) == ${members.length * 3}`;
  await awaitAnswer(
    `${prometheus.url}/api/v1/query?query=${encodeURIComponent(probed)}`,
    root,
    '"value"',
  );
  return {
    folder: root,
    prometheus: prometheus.url,
    alertmanager,
    receiver: `http://${address}:${monitoringPorts.receiver}`,
  };
}

async function startPrometheus(
  root: string,
  config: string,
  { address, samples }: MonitoringOrder,
): Promise<TestPrometheus> {
  const storage = samples ?? join(root, 'prometheus');
  const url = `http://${address}:${monitoringPorts.prometheus}`;
  const startedAt = Math.floor(Date.now() / 1_000);
  const start = async (): Promise<ChildProcess> => {
    const child = await run(root, 'prometheus', [
      `--config.file=${config}`,
      `--storage.tsdb.path=${storage}`,
      listen(monitoringPorts.prometheus),
      // For `backfill`.
      '--web.enable-admin-api',
    ]);
    await awaitAnswer(`${url}/-/ready`, root);
    return child;
  };
  let running = await start();
  const restart = async (): Promise<void> => {
    if (running.kill()) await once(running, 'exit');
    running = await start();
  };
  return { url, storage, startedAt, restart };
}

/** On `localhost` too, as on a monitoring host. The cluster has a network of its own. */
function listen(port: number): string {
  return `--web.listen-address=:${port}`;
}

/** The memory that the shipped probes read and write. */
async function writeProbe(url: string): Promise<void> {
  await orderPath(url, 'POST', '/api/v1/spaces', { id: 'probe' });
  await orderPath(url, 'POST', '/api/v1/memories/remember?space=probe', {
    id: 'probe',
    content: 'written by the availability probe',
  });
}

/** Resolves once the program runs. */
async function run(root: string, program: string, words: readonly string[]): Promise<ChildProcess> {
  const log = openSync(join(root, `${program}.log`), 'a');
  const child: ChildProcess = spawn(program, words, { cwd: root, stdio: ['ignore', log, log] });
  closeSync(log);
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  child.once('spawn', resolve);
  child.once('error', (error: NodeJS.ErrnoException) =>
    reject(
      new Failure('could-not', `Could not start \`${program}\`: ${error.code ?? error.message}`, {
        hint: "install Debian's packages prometheus, prometheus-alertmanager and prometheus-blackbox-exporter, or omit --monitoring",
      }),
    ),
  );
  await promise;
  writeFileSync(join(root, `${program}.pid`), `${child.pid}\n`);
  writeFileSync(join(root, `${program}.args`), `${words.join('\n')}\n`);
  return child;
}

async function awaitAnswer(url: string, root: string, containing = ''): Promise<void> {
  const answers = (): Promise<boolean> =>
    call({ url, deadline: 1_000, anonymous: true }).then(
      ({ status, text }) => status === 200 && text.includes(containing),
      () => false,
    );
  if (await waitUntil(answers, { deadline: readyDeadline, every: 250 })) return;
  throw new Failure('could-not', 'Prometheus or Alertmanager did not become ready', {
    details: [`waited for ${decodeURIComponent(url)}`, `their logs are in ${root}`],
  });
}
