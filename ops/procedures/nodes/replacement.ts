// The rules of `node replace`: an addition, and then the removal of a dead node. Pure.
import { Refusal } from '../../cli/failure.ts';
import { findMember, listIds, refuseUnknownNode } from '../cluster.ts';
import { judge, type ProcedurePlan, planNothing, type Rules } from '../rules.ts';
import {
  type AdditionState,
  type AdditionTask,
  additionKinds,
  listAdditionFaults,
  planAddition,
} from './addition.ts';
import {
  type Departure,
  listDepartureFaults,
  listWarnings,
  planDeparture,
  type RemovalTask,
  requireDead,
  wasMember,
} from './removal.ts';

export type ReplacementState = AdditionState & Departure;
/** `unseeded` are the nodes whose seed lists lack the successor. */
export type ReplacementOutcome = Departure & { readonly unseeded: readonly string[] };
export type ReplacementTask = AdditionTask | RemovalTask;

export function isAddition(task: ReplacementTask): task is AdditionTask {
  return additionKinds.some((kind) => kind === task.kind);
}

export function replacementRules(
  node: string,
  successor: string,
): Rules<ReplacementState, ReplacementTask, ReplacementOutcome> {
  return {
    work: ({ cluster }) => ({
      why: `replace ${node}`,
      nodes: [successor, node, ...listIds(cluster)],
      changesHosts: true,
    }),
    plan: (state) => planReplacement(state, node, successor),
    verify: (outcome) => {
      const faults = [
        ...listAdditionFaults(outcome, successor),
        ...listDepartureFaults(outcome, node),
      ];
      const done = `${successor} has replaced ${node}, and every space has all its copies`;
      return judge(faults, {
        text: [...listWarnings(outcome, node), done].join('\n'),
        json: { node, successor },
      });
    },
    advise: () => ({
      state: `The other nodes serve, but may have no copy to spare. ${successor} may be a member already, so do not just stop it`,
      ways: `run the same command again to go on; as long as \`engram-ops node list\` shows ${node}, it can still come back with its data`,
    }),
  };
}

function planReplacement(
  state: ReplacementState,
  node: string,
  successor: string,
): ProcedurePlan<ReplacementTask> {
  const { cluster, newcomer } = state;
  const isMember = findMember(cluster, node) !== undefined;
  const hasJoined = findMember(cluster, successor) !== undefined;
  if (!isMember && !wasMember(state, node) && newcomer.replaces !== node)
    throw refuseUnknownNode(node);
  if (hasJoined && newcomer.replaces !== node)
    throw new Refusal(`refused: ${successor} is a member already, and has not come for ${node}`, {
      hint: `name an empty host; to go on without one, run \`engram-ops node remove ${node} --dead\``,
    });
  if (!isMember && !hasJoined)
    throw new Refusal(`refused: ${node} has been removed already`, {
      hint: `run \`engram-ops node add ${successor}\``,
    });
  if (isMember) requireDead(cluster, node);
  const addition = isMember ? planAddition(state, { node: successor, replaces: node }) : [];
  const tasks = [...addition, ...planDeparture(state, { node, isDead: true })];
  const title = `replace ${node} with ${successor}`;
  if (tasks.length === 0) return planNothing(title, 'an earlier call has finished this');
  return { title, tasks, notes: listWarnings(state, node) };
}
