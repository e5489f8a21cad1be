// `backup choose`: what a restore needs to know. It only reads, over ssh, so the nodes may be stopped.
import { readMoment } from '../../checks/recovery.ts';
import { Failure, Refusal } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { quoteWord } from '../../cli/shell-quote.ts';
import type { Connection, ConnectOptions } from '../../client/connection.ts';
import {
  parseFields,
  readHostSettings,
  requireOwnCluster,
  runAsRoot,
} from '../../client/host-data.ts';
import { type Host, runOnHost } from '../../client/host-file.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { engramWord, parseHosts } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import { planEpoch } from './epoch.ts';
import { type ExportRow, listOwnExports } from './exports.ts';

type Options = ConnectOptions & {
  readonly source: string;
  readonly targetTime?: string;
  readonly without?: string;
};
type HostState = Awaited<ReturnType<typeof readHostState>>;

/** For this long, a finished restore is taken for the one that is meant. */
const repeatMs = 3_600_000;

async function readHostState(host: Host) {
  const { dataRoot } = await readHostSettings(host);
  // A restore that was interrupted between its two renames has left only the new folder.
  const script = `cd "$1" 2> /dev/null || cd "$1.restoring" 2> /dev/null || exit 0
for file in node.json restored.json; do cat $file 2> /dev/null | tr -d '\\n'; echo; done
[ -d "$1" ] && echo placed || echo; ls wal 2> /dev/null | head -n 1`;
  const out = await runAsRoot(host, `read ${dataRoot}`, script, [dataRoot]);
  const [identity = '', restored = '', placed, log] = out.split('\n');
  const { cluster_id: cluster, cluster_epoch: epoch } = parseFields(identity);
  const record = parseFields(restored);
  return {
    host,
    cluster: typeof cluster === 'string' ? cluster : undefined,
    epoch: Number((placed ? epoch : record['previous_epoch']) ?? 0),
    restored: placed ? record : {},
    hasStarted: Boolean(log),
  };
}

function requireOneCluster(hosts: readonly HostState[], pinned: string | undefined) {
  for (const { host, cluster } of hosts) requireOwnCluster(host.node, cluster, pinned);
  const ids = [...new Set(hosts.flatMap(({ cluster }) => cluster ?? []))];
  if (ids.length < 2) return pinned ?? ids[0];
  throw new Refusal('refused: the hosts have the data of different clusters', {
    details: hosts.map(({ host, cluster }) => `${host.node}: ${cluster ?? 'none'}`),
    hint: 'find out which one is yours, and run `engram-ops config set ENGRAM_CLUSTER_ID ID`',
  });
}

function planRestore(hosts: readonly HostState[], row: ExportRow, target: number) {
  const plan = planEpoch(
    hosts.map((one) => ({
      ...one,
      isRestored:
        one.restored['until_ms'] === target * 1_000 &&
        (one.restored['snapshot'] as Partial<ExportRow> | undefined)?.snapshot_id ===
          row.snapshot_id,
    })),
    row.cluster_epoch,
  );
  const doneMs = Math.max(...hosts.map(({ restored }) => Number(restored['restored_at_ms'])));
  if (plan.isDone && hosts.every(({ hasStarted }) => hasStarted) && Date.now() - doneMs > repeatMs)
    throw new Refusal(
      `refused: the cluster was restored to this time at ${new Date(doneMs).toISOString()}, with epoch ${plan.epoch}, and has run since`,
      { hint: 'to drop the writes since then as well, choose a time one second earlier' },
    );
  return plan;
}

export type Choice = {
  readonly row: ExportRow;
  readonly nodes: readonly string[];
  readonly epoch: number;
  /** Every host has been restored to this moment already. */
  readonly isDone: boolean;
};

/** `target`: in Unix seconds. `without`: nodes that will not be restored. */
export async function chooseSnapshot(
  connection: Connection,
  options: {
    readonly source: string;
    readonly target: number;
    readonly without: readonly string[];
  },
): Promise<Choice> {
  const { target, without } = options;
  if (connection.statefulSet)
    throw new Failure('usage', 'Pods have no ssh', { hint: 'run `engram backup list` in a pod' });
  const { environment } = connection;
  const nodes = (await listNodes(connection)).filter((node) => !without.includes(node));
  const hosts = await Promise.all(nodes.map((node) => readHostState({ node, environment })));
  const clusterId = requireOneCluster(hosts, connection.clusterId);
  const reader = hosts[0]?.host;
  if (reader === undefined) throw new Failure('usage', 'Expected --without to leave a node');
  const run = (words: readonly string[]) =>
    runOnHost(reader, `sudo -n ${engramWord} backup ${words.map(quoteWord).join(' ')}`);
  const { rows } = await listOwnExports(run, options.source, { clusterId, nodes });
  const row = rows.find(({ restorable, timestamp }) => restorable && timestamp <= target);
  if (row === undefined)
    throw new Refusal(`refused: ${options.source} has no suitable snapshot of this cluster`, {
      hint: `see \`engram-ops ssh ${reader.node} sudo engram backup list --source ${quoteWord(options.source)}\``,
    });
  const absent = [...row.nodes, ...row.missing_nodes].filter(
    (node) => !nodes.includes(node) && !without.includes(node),
  );
  if (absent.length > 0)
    throw new Refusal(
      `refused: ${row.snapshot_id} also includes ${absent.join(', ')}, which the cluster does not list`,
      {
        hint: 'if they are gone for good, name them in --without; on hosts with new names, use `engram restore --rename`',
      },
    );
  return { row, nodes, ...planRestore(hosts, row, target) };
}

export async function chooseBackup(options: Options): Promise<void> {
  const target = readMoment(options.targetTime, '--target-time') ?? Number.POSITIVE_INFINITY;
  const without = parseHosts(options.without, '--without');
  const wanted = { source: options.source, target, without };
  const { row, nodes, epoch, isDone } = await chooseSnapshot(await connect(options), wanted);
  const { snapshot_id, timestamp, cluster_id = null } = row;
  if (options.json)
    return printJson({ snapshot_id, timestamp, cluster_id, nodes, epoch, restored: isDone });
  print(
    `cluster ${cluster_id ?? 'unknown'}, snapshot of ${new Date(timestamp * 1_000).toISOString()}`,
  );
  print(
    `${isDone ? 'already restored' : 'restore'} from ${snapshot_id} with epoch ${epoch}: ${nodes.join(' ')}`,
  );
}

/** Returns the epoch of the restore to this moment, if any host has its data. */
export async function findRestoredEpoch(
  { environment }: Connection,
  nodes: readonly string[],
  target: number,
): Promise<number | undefined> {
  const hosts = await Promise.all(nodes.map((node) => readHostState({ node, environment })));
  return hosts.find(({ restored }) => restored['until_ms'] === target * 1_000)?.epoch;
}
