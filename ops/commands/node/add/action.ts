// `node add`: makes a host a member, moves its share of the data to it, and adds it to the seed lists.

import { installRecorder } from '../../../../host/index.ts';
import { parseDuration } from '../../../cli/duration.ts';
import { Failure } from '../../../cli/failure.ts';
import { print, printJson } from '../../../cli/output.ts';
import type { Connection } from '../../../client/connection.ts';
import { listedAddress } from '../../../client/hosts-file.ts';
import { reachRecorders } from '../../../client/recorder.ts';
import { connect } from '../../../connect/connect.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  tell,
  type WorkOptions,
} from '../../../procedures/work.ts';
import { PodAdditionActions } from './pods.ts';
import {
  type Addition,
  type AdditionActions,
  type AdditionEvent,
  planAddition,
  runAddition,
} from './run.ts';
import { LiveAdditionActions } from './steps.ts';

export type NodeAddOptions = WorkOptions & { readonly within: string; readonly replaces?: string };

export async function nodeAdd(node: string, options: NodeAddOptions): Promise<number> {
  requireNodeName(node);
  const connection = await connect(options);
  // The seed list of every member changes too.
  const others = (await connection.serving()).map(({ id }) => id);
  const work = { why: `add ${node}`, nodes: [node], others };
  await requireUnmarked(connection, work, options);
  const steps = await prepareAddition(connection, node, options);
  if (options.dryRun) {
    printPlan(options, `add ${node}`, await planAddition(steps, node));
    return 0;
  }
  const added = await doWork(connection, work, options, () =>
    addHost(connection, steps, node, options),
  );
  const next = connection.statefulSet && 'Set the new number of replicas in your manifests';
  if (options.json) printJson({ node, ...added });
  else print(conclusion(node, added, next));
  return 0;
}

/** The name is used as a word in remote shell commands and as a node id. */
export function requireNodeName(node: string): void {
  if (!/^[A-Za-z0-9][\w.-]*$/.test(node))
    throw new Failure('usage', `Unexpected node \`${node}\`, expected the name of a host`);
}

export async function prepareAddition(
  connection: Connection,
  node: string,
  options: NodeAddOptions,
): Promise<AdditionActions> {
  const { replaces } = options;
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const targets = (await connection.targets()).filter((target) => target.node !== replaces);
  const { environment, statefulSet } = connection;
  // On a test host that shares its network with others, only sockets bound to its own address count as in use.
  const hosts = connection.testCluster?.hosts;
  const address = hosts ? hosts.find(({ id }) => id === node)?.address : listedAddress(node);
  // A small volume must not keep a cluster from getting its missing copies back.
  const limits = { minFree: replaces === undefined ? 2 ** 30 : 0, maxSkew: 500 };
  const needs = { node, replaces, address, targets, environment, within, limits };
  return statefulSet ? new PodAdditionActions(needs, statefulSet) : new LiveAdditionActions(needs);
}

export async function addHost(
  connection: Connection,
  steps: AdditionActions,
  node: string,
  options: NodeAddOptions,
): Promise<Addition> {
  const added = await runAddition(steps, (event) =>
    tell(options, sentenceOf(event, node, options.replaces)),
  );
  if (connection.statefulSet) return added;
  const { failure } = await installRecorder(reachRecorders([node], connection.environment));
  if (failure)
    process.stderr.write(
      `warning: no recorder on ${failure.message}; run \`engram-ops changes install\`\n`,
    );
  return added;
}

function sentenceOf(event: AdditionEvent, node: string, replaces?: string): string {
  switch (event) {
    case 'checked':
      return `${replaces ? `Only ${replaces} is down` : 'The cluster is healthy'}, and ${node} is ready and empty`;
    case 'configured':
      return `${node} is configured`;
    case 'started':
      return `${node} is running`;
    case 'member':
      return `${node} is a member, and every node sees it alive`;
  }
}

function conclusion(
  node: string,
  { joined, share, seedsChanged }: Addition,
  next?: string,
): string {
  const { copies, primaries } = share;
  const seeds =
    seedsChanged.length === 0
      ? 'It is in every seed list'
      : `${seedsChanged.join(', ')} will use it as a seed after their next start`;
  return `${node} ${joined ? 'added' : 'was already a member'}: ${copies} copies, primary of ${primaries}. ${next ?? seeds}`;
}
