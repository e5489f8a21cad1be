// The requests that commands send to the supervisor of a cluster.
import { askSupervisor } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { FaultRequest } from '../faults/cluster-faults.ts';
import type { FaultOutcome, ListedFault } from '../faults/fault.ts';
import type { Done } from '../nodes/node-host.ts';
import { unwrap } from '../state/lab-failure.ts';
import type { SelectedCluster } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { ClusterStatus, Ready } from '../supervisor/control-contract.ts';

/** A verb can take as long as a graceful stop; status requests are answered from memory. */
const timeoutsMs = {
  verb: 60_000,
  faults: 180_000,
  up: 300_000,
  answer: 10_000,
} as const;
const noSupervisor = 'NO_SUPERVISOR';

/** The state of every node; with `members` also the members that each node sees. */
export async function getStatus(chosen: SelectedCluster, members: boolean): Promise<ClusterStatus> {
  return (await request(
    chosen,
    'GET',
    members ? '/status?members' : '/status',
    timeoutsMs.answer,
  )) as ClusterStatus;
}

/** Runs a verb such as `start` on one node. */
export async function actOnNode(
  chosen: SelectedCluster,
  node: string,
  verb: string,
): Promise<Done> {
  return (await request(chosen, 'POST', `/nodes/${node}/${verb}`, timeoutsMs.verb)) as Done;
}

/** The active faults. */
export async function getFaults(chosen: SelectedCluster): Promise<readonly ListedFault[]> {
  const { faults } = (await request(chosen, 'GET', '/faults', timeoutsMs.answer)) as {
    readonly faults: readonly ListedFault[];
  };
  return faults;
}

/** Injects or clears faults. Returns one outcome per fault, in the order of execution. */
export async function changeFaults(
  chosen: SelectedCluster,
  change: FaultRequest,
): Promise<readonly FaultOutcome[]> {
  const path = change.kind === 'inject' ? '/faults/inject' : '/faults/clear';
  const { outcomes } = (await request(chosen, 'POST', path, timeoutsMs.faults, change)) as {
    readonly outcomes: readonly FaultOutcome[];
  };
  return outcomes;
}

/** Ends the cluster, and leaves its machines for the next one. False if that is not possible: the caller must end it. */
export async function requestRelease(chosen: SelectedCluster): Promise<boolean> {
  if (chosen.record.sandbox.operator === undefined) return false;
  return await request(chosen, 'POST', '/release', timeoutsMs.verb).then(
    (answer) => (answer as Done).changed,
    () => false,
  );
}

/** Starts a cluster on idle machines. Undefined if they are in use, do not fit the spec, or have just ended. */
export async function requestReuse(
  chosen: SelectedCluster,
  spec: ClusterSpec,
): Promise<Ready | undefined> {
  try {
    const answer = (await request(chosen, 'POST', '/reuse', timeoutsMs.up, spec)) as Done | Ready;
    return 'record' in answer ? answer : undefined;
  } catch (error) {
    if (error instanceof Failure && error.code === noSupervisor) return undefined;
    throw error;
  }
}

async function request(
  chosen: SelectedCluster,
  method: 'GET' | 'POST',
  path: string,
  timeoutMs: number,
  body?: unknown,
): Promise<unknown> {
  const { name } = chosen.record;
  const question = { method, path, timeoutMs, body: JSON.stringify(body) };
  const answer = await askSupervisor(chosen.folder, question);
  if (!('silence' in answer)) return unwrap(answer);
  throw new Failure(
    'could-not',
    `The supervisor of \`${name}\` does not answer: ${answer.silence}`,
    {
      code: noSupervisor,
      hint: `end the cluster with \`engram-ops cluster down --cluster ${name}\``,
    },
  );
}
