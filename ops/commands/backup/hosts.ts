// Reads the hosts for a restore or a revert, over ssh, so that their nodes may be stopped.

import * as shlex from 'shlex';
import type { ResponseOf } from '../../../cluster/contract.ts';
import { describeReason, Failure } from '../../cli/failure.ts';
import type { Connection } from '../../client/connection.ts';
import { readHostSettings, runAsRoot } from '../../client/host-data.ts';
import { type Host, runOnHost } from '../../client/host-file.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { getPath } from '../../client/node-api.ts';
import { engramWord, runOverSsh } from '../../client/ssh.ts';
import { listIncluded } from '../../procedures/backup/nodes.ts';
import type { Hosts, NodeData, NodeOutcome } from '../../procedures/backup/state.ts';
import type { RunEngram } from './engram-words.ts';
import { parseNodeData, readFoldersScript } from './node-data.ts';

export type Health = ResponseOf<'getClusterHealthUpstream'>;

export function runEngramOnHosts({ environment }: Connection, timeoutMs: number): RunEngram {
  return (node, words) => {
    const script = `sudo -n ${engramWord} ${shlex.join(words)}`;
    return runOverSsh(node, script, environment, timeoutMs);
  };
}

export async function observeHosts(
  connection: Connection,
  without: readonly string[],
): Promise<Hosts> {
  const { environment } = connection;
  const members = await listNodes(connection);
  const included = listIncluded({ without }, members);
  const leftOut = members.filter((node) => without.includes(node));
  const [readings, running, answers] = await Promise.all([
    Promise.all(included.map((node) => tryToRead({ node, environment }))),
    Promise.all(leftOut.map((node) => isRunning({ node, environment }))),
    leftOut.length === 0 ? new Map() : askHealth(connection),
  ]);
  return {
    nowMs: Date.now(),
    members,
    hosts: readings.filter((reading) => 'history' in reading),
    unreachable: readings.filter((reading) => 'reason' in reading),
    runningLeftOut: leftOut.filter((node, at) => running[at] || answers.has(node)),
  };
}

export async function measureHosts(
  connection: Connection,
  { hosts }: Hosts,
): Promise<readonly NodeOutcome[]> {
  const answers = await askHealth(connection);
  const outcomes = hosts.map(async ({ node }) => {
    const reading = await tryToRead({ node, environment: connection.environment });
    const health = answers.get(node);
    const data = 'history' in reading ? reading : undefined;
    return { node, runsIn: health && describeEpoch(health), data };
  });
  return await Promise.all(outcomes);
}

export function describeEpoch({ epoch: { number, recovery } }: Health): string {
  return recovery === null ? `${number}` : `${number}-${recovery}`;
}

/** By node, for those that answer. */
export async function askHealth(connection: Connection): Promise<ReadonlyMap<string, Health>> {
  // The nodes were located before they were started, when only the named ones were known.
  const members = await connection.all().catch(describeReason);
  const targets = [...(await connection.locate()), ...(typeof members === 'string' ? [] : members)];
  const asked = [...new Set(targets.map(({ url }) => url))].map(async (url) => {
    const health = await getPath<Health>(url, '/cluster/health').catch(describeReason);
    return typeof health === 'string' ? [] : [[health.node_id, health] as const];
  });
  return new Map((await Promise.all(asked)).flat());
}

export async function readNodeData(host: Host): Promise<NodeData> {
  const [{ dataRoot }, running] = await Promise.all([readHostSettings(host), isRunning(host)]);
  const text = await runAsRoot(host, `read ${dataRoot}`, readFoldersScript, [dataRoot]);
  return parseNodeData(host.node, running, text);
}

async function tryToRead(host: Host): Promise<NodeData | Hosts['unreachable'][number]> {
  return await readNodeData(host).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    return { node: host.node, reason: error.details.at(-1) ?? error.message };
  });
}

/** A service that keeps crashing counts too, because systemd will start it again. */
async function isRunning(host: Host): Promise<boolean> {
  const { out } = await runOnHost(host, 'systemctl is-active engram');
  return /^(?:active|activating|reloading|deactivating)$/m.test(out);
}
