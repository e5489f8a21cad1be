// Client of the cluster supervisor's control socket.
import { Failure, type FailureKind } from '../../cli/failure.ts';
import { type Answer, call, NoAnswer } from '../../client/http.ts';
import type { FaultRequest } from '../faults/cluster-faults.ts';
import type { FaultOutcome, ListedFault } from '../faults/fault.ts';
import type { Done } from '../nodes/node-host.ts';
import { clusterFiles } from '../state/layout.ts';
import type { SelectedCluster } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { ClusterStatus, Ready } from '../supervisor/control-contract.ts';

/** A verb can take as long as a graceful stop; status requests are answered from memory. */
const timeoutsMs = {
  verb: 60_000,
  faults: 180_000,
  up: 300_000,
  answer: 10_000,
  end: 3_000,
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

/**
 * Requests the end of the cluster. With `release`, its machines may stay for the next one.
 * Resolves to what the supervisor does, or to `silent` if it does not answer.
 */
export async function requestEnd(
  chosen: SelectedCluster,
  how: 'now' | 'release',
): Promise<'ends' | 'stays' | 'silent'> {
  const mayReset = how === 'release' && chosen.record.sandbox.operator !== undefined;
  return request(chosen, 'POST', `/end/${how}`, mayReset ? timeoutsMs.verb : timeoutsMs.end).then(
    (answer) => ((answer as Done).changed ? 'ends' : 'stays'),
    () => 'silent',
  );
}

/** Starts a cluster on idle machines. Undefined if they are in use, do not fit the spec, or have just ended. */
export async function requestReuse(
  chosen: SelectedCluster,
  spec: ClusterSpec,
): Promise<Ready | undefined> {
  try {
    const answer = (await request(chosen, 'POST', '/reuse', timeoutsMs.up, spec)) as Done | Ready;
    return 'event' in answer ? answer : undefined;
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
  const socketPath = clusterFiles(chosen.folder).control;
  let answer: Answer;
  try {
    answer = await call({
      method,
      url: `http://supervisor${path}`,
      socketPath,
      timeoutMs,
      body,
    });
  } catch (error) {
    if (!(error instanceof NoAnswer)) throw error;
    throw new Failure(
      'could-not',
      `The supervisor of \`${chosen.record.name}\` does not answer: ${error.message}`,
      {
        code: noSupervisor,
        hint: `end the cluster with \`engram-ops cluster down --cluster ${chosen.record.name}\``,
      },
    );
  }
  const data = JSON.parse(answer.text) as unknown;
  if (answer.status === 200) return data;
  const error = data as {
    kind: FailureKind;
    message: string;
    details: readonly string[];
    hint?: string;
  };
  throw new Failure(error.kind, error.message, { details: error.details, hint: error.hint });
}
