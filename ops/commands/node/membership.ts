// `node show|drain|undrain|decommission|shutdown|forget`: requests to the cluster, not to the process.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson, table } from '../../cli/output.ts';
import { type ClusterClient, clusterClient, waitFor } from '../../client/cluster-client.ts';
import type { Connection, ConnectOptions } from '../../client/connection.ts';
import { type DuringOption, respectMarks } from '../../client/maintenance/store.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import { connect } from '../../connect/connect.ts';

type ChangeOptions = ConnectOptions & DuringOption;
export type NodeWaitOptions = ChangeOptions & { readonly wait?: boolean; readonly within: string };

/** Time that a node that was just started has to become alive. */
const returnMs = 10_000;

type DrainStatus = ResponseOf<'getDrainStatus'>;
type Decommission = ResponseOf<'getDecommission'>;

export async function nodeShow(node: string, options: ConnectOptions): Promise<number> {
  const client = clusterClient(await connect(options));
  const id = client.requireNode(node);
  const shown = await client.get<'getNode'>(`/nodes/${id}`);
  const drain = shown.state === 'alive' ? await drainStatus(client, id) : null;
  if (options.json) printJson({ ...shown, drain });
  else print(table(['WHAT', 'VALUE'], rowsOf(shown, drain)));
  return 0;
}

export async function nodeDrain(
  node: string,
  options: NodeWaitOptions & { readonly retry?: boolean },
): Promise<number> {
  const within = parseDuration(options.within, '--within');
  const client = clusterClient(await connectToChange(node, options));
  const id = client.requireNode(node);
  const begin = () => client.send<'drainNode'>('POST', `/nodes/${id}/drain`);
  const { drain_id } = await (options.retry ? retryConflicts(begin, within) : begin());
  if (options.wait === false)
    return say(options, { node: id, state: 'draining', drain_id }, `${id} is being drained`);
  let last: DrainStatus | undefined;
  const isOver = async (): Promise<boolean> => {
    last = await drainStatus(client, id);
    return hasEnded(last, drain_id) || (last.state === 'drained' && last.safe_to_stop);
  };
  await waitFor(
    isOver,
    within,
    () => `${id} was not drained within ${options.within}${whyNot(last)}`,
  );
  if (last !== undefined && hasEnded(last, drain_id)) {
    throw new Failure('check-failed', `The drain of ${id} was ended by another command`, {
      hint: `\`engram-ops node drain ${id}\` starts a new one`,
    });
  }
  return say(options, { node: id, ...last }, `${id} is drained and safe to stop`);
}

export async function nodeUndrain(node: string, options: ChangeOptions): Promise<number> {
  const client = clusterClient(await connectToChange(node, options));
  const id = client.requireNode(node);
  const end = () => client.send<'undrainNode'>('POST', `/nodes/${id}/undrain`);
  const { status } = await retryConflicts(end, returnMs);
  return say(options, { node: id, state: status }, `${id} is active`);
}

export async function nodeDecommission(
  node: string,
  options: NodeWaitOptions & { readonly cancel?: boolean },
): Promise<number> {
  const within = { ms: parseDuration(options.within, '--within'), text: options.within };
  const client = clusterClient(await connectToChange(node, options), node);
  const id = client.requireNode(node);
  const path = `/nodes/${id}/decommission`;
  if (options.cancel) {
    const { draining } = await client.send<'cancelDecommission'>('DELETE', path);
    const rest = draining ? `; it is down, and its drain ends when it is back` : '';
    return say(
      options,
      { node: id, state: 'active', draining },
      `${id} stays in the cluster: its decommission is canceled${rest}`,
    );
  }
  const { copies, decommission_id } = await client.send<'decommissionNode'>('POST', path);
  if (options.wait === false) {
    return say(
      options,
      { node: id, state: 'draining', copies, decommission_id },
      `${id} is moving ${copies} copies to other nodes`,
    );
  }
  const last = await awaitDecommission(client, { id, decommission_id, within });
  if (last.state !== 'complete') throw notDecommissioned(last);
  return say(
    options,
    { node: id, state: 'left', copies, decommission_id },
    `${id} moved ${copies} copies to other nodes and has left`,
  );
}

export async function awaitDecommission(
  client: ClusterClient,
  wanted: {
    readonly id: string;
    readonly decommission_id: string;
    readonly within: { readonly ms: number; readonly text: string };
  },
): Promise<Decommission> {
  const { id, decommission_id, within } = wanted;
  let last: Decommission | undefined;
  const isOver = async (): Promise<boolean> => {
    const path = `/nodes/${id}/decommission?decommission_id=${decommission_id}`;
    last = await client.get<'getDecommission'>(path);
    return last.finished_at !== null;
  };
  await waitFor(isOver, within.ms, () => {
    const failure = last?.recent_failures[0];
    const rest = failure === undefined ? '' : `; ${failure.space_id}: ${failure.reason}`;
    const how = last === undefined ? '' : `: ${last.state}, ${last.copies_remaining} copies left`;
    return `${id} had not left within ${within.text}${how}${rest}`;
  });
  if (last === undefined)
    throw new Failure('could-not', 'No node reported the state of the decommission');
  return last;
}

function notDecommissioned({ node_id: node, state, copies_remaining }: Decommission): Failure {
  return state === 'cancelled'
    ? new Failure('check-failed', `${node} stays in the cluster: its decommission was canceled`)
    : new Failure('check-failed', `${node} was forgotten before all its copies had moved`, {
        hint: `${copies_remaining} copies are being created on other nodes: \`engram-ops replication status\``,
      });
}

export async function nodeShutdown(
  node: string,
  options: ChangeOptions & { readonly force?: boolean },
): Promise<number> {
  const client = clusterClient(await connectToChange(node, options), node);
  const id = client.requireNode(node);
  const query = options.force ? '?force=true' : '';
  await client.send<'shutdownNode'>('POST', `/nodes/${id}/shutdown${query}`);
  return say(options, { node: id, state: 'shutting_down' }, `${id} is shutting down`);
}

export async function nodeForget(node: string, options: ChangeOptions): Promise<number> {
  const client = clusterClient(await connectToChange(node, options), node);
  const id = client.requireNode(node);
  const { nodes } = await client.send<'forgetNode'>('POST', `/nodes/${id}/forget`);
  return say(
    options,
    { node: id, state: 'forgotten', nodes },
    `${id} is forgotten, ${nodes} nodes are left`,
  );
}

async function connectToChange(node: string, options: ChangeOptions): Promise<Connection> {
  const connection = await connect(options);
  await respectMarks(connection, [connection.requireNode(node)], options);
  return connection;
}

function drainStatus(client: ClusterClient, id: string): Promise<DrainStatus> {
  return client.get<'getDrainStatus'>(`/nodes/${id}/drain/status`);
}

/** Whether the drain is over, or another one has begun since. */
function hasEnded({ drain_id, ended_at }: DrainStatus, wanted: string): boolean {
  return drain_id !== wanted || ended_at !== null;
}

function whyNot(last: DrainStatus | undefined): string {
  if (last === undefined) return ': it did not answer';
  const { primaries_remaining: primaries, in_flight_operations: inFlight } = last;
  if (last.state === 'drained') return ': without it, there would be no majority';
  const [heirless] = last.spaces_without_heir;
  const rest = heirless === undefined ? '' : `, and no other copy of ${heirless} can take over`;
  return `: it is primary of ${primaries} spaces and has ${inFlight} operations in flight${rest}`;
}

function rowsOf(
  node: ResponseOf<'getNode'>,
  drain: DrainStatus | null,
): readonly (readonly [string, string | number])[] {
  return [
    ['id', node.id],
    ['state', node.state],
    ['version', node.version],
    ['primary of', node.primary_spaces.join(', ') || '-'],
    ['replica of', node.replica_spaces.join(', ') || '-'],
    ['drain', drain === null ? '-' : [drain.state, drain.drain_id ?? []].flat().join(', ')],
    ['operations in flight', drain?.in_flight_operations ?? '-'],
    ['decommissioning', node.decommissioning ? 'yes' : 'no'],
    ['safe to stop', node.safe_to_stop ? 'yes' : 'no'],
  ];
}

function say(options: ConnectOptions, value: unknown, sentence: string): number {
  if (options.json) printJson(value);
  else print(sentence);
  return 0;
}
