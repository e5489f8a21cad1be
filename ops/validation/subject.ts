// The cluster that is validated: its nodes as they are now, and commands of engram-ops that are aimed at it.

import * as shlex from 'shlex';
import type { ResponseOf } from '../../cluster/contract.ts';
import { askReport } from '../checks/health/ask.ts';
import { checkCluster } from '../checks/health/checks.ts';
import { describeReason, Failure } from '../cli/failure.ts';
import { type ProcessResult, runProgram } from '../cli/run-program.ts';
import { waitUntil } from '../cli/wait.ts';
import type { Connection, ServingNode } from '../client/connection.ts';
import { get, getPath } from '../client/node-api.ts';
import { membersOf } from '../client/targets.ts';
import { mainProgram } from '../location.ts';
import type { Report, Result } from './report.ts';

export type Node = ServingNode & {
  readonly version: string;
  /** As the other nodes reach it. */
  readonly swim_address: string;
  readonly http_address: string;
};
export type Nodes = readonly [Node, ...Node[]];

/** Runs a command of engram-ops on the cluster, and keeps it with its output as evidence. */
export type RunCommand = (...args: readonly string[]) => Promise<ProcessResult>;

/** Each command has shorter deadlines of its own. */
const commandMs = 12 * 3_600_000;

/** The nodes that count for the majority, up or down. */
export async function nodesOf(connection: Connection): Promise<Nodes> {
  const serving = await connection.serving();
  const members = await membersOf(serving.map(({ id, url }) => ({ node: id, url })));
  const { members: voters } = await get(serving[0].url, '/api/v1/cluster/partition/status');
  const [first, ...others] = members
    .filter(({ id }) => voters.some((voter) => voter.id === id))
    .map((member) => ({ ...member, ...serving.find(({ id }) => id === member.id) }));
  if (first === undefined) throw new Failure('could-not', 'The cluster is not initialized');
  return [first, ...others];
}

export async function describeCluster(
  connection: Connection,
  testHosts: string | null,
): Promise<Report['cluster']> {
  const [{ url: asked }] = await connection.serving();
  const { cluster_id: clusterId } = await get(asked, '/api/v1/cluster/members');
  if (!clusterId)
    throw new Failure('could-not', 'The cluster has no identity yet: initialize it first');
  const nodes = (await nodesOf(connection)).map(async ({ id, url, version }) => {
    const configuration = await configurationOf(url).then(({ file }) => file, describeReason);
    return { id, url, version, configuration };
  });
  return { id: clusterId, test_hosts: testHosts, nodes: await Promise.all(nodes) };
}

export function configurationOf(url: string): Promise<ResponseOf<'getConfig'>> {
  return getPath(url, '/api/v1/cluster/config');
}

/** Returns the health checks that still fail after `deadline` milliseconds. */
export async function awaitHealth(
  nodes: readonly ServingNode[],
  timeoutMs: number,
  signal: AbortSignal,
): Promise<readonly string[]> {
  let problems: readonly string[] = [];
  const isHealthy = async (): Promise<boolean> => {
    signal.throwIfAborted();
    const checks = checkCluster(await Promise.all(nodes.map(({ id, url }) => askReport(id, url))));
    problems = checks.filter(({ state }) => state === 'fail').map(({ detail }) => detail);
    return problems.length === 0;
  };
  await waitUntil(isHealthy, { timeoutMs, intervalMs: 250 });
  return problems;
}

/** The commands get all nodes, because a check may stop the only one that the operator has named. */
export function commandsFor(
  nodes: Nodes,
  environment: NodeJS.ProcessEnv,
  log: Result['commands'],
): RunCommand {
  const isTest = environment['ENGRAM_CLUSTER'] !== undefined;
  const env = {
    ...environment,
    CLUSTER_NODES: isTest ? undefined : nodes.map(({ url }) => url).join(),
  };
  return async (...args) => {
    const ran = await runProgram([process.execPath, mainProgram, ...args], env, commandMs);
    const command = `engram-ops ${shlex.join(args)}`;
    log.push({ command, exit_code: ran.code, output: `${ran.out}${ran.err}`.trim() });
    return ran;
  };
}
