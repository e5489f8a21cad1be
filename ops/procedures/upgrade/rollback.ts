// The rules of `upgrade rollback`, which puts the finalized release back on every node that has a newer one. Pure.
import { Refusal } from '../../cli/failure.ts';
import { listIds, refuseDrained, requireStartable } from '../cluster.ts';
import { requireTurns } from '../restart/round.ts';
import { judge, type Past, type ProcedurePlan, planNothing, type Rules } from '../rules.ts';
import {
  listDeviations,
  requireIntact,
  requireLogins,
  type UpgradeState,
  type UpgradingNode,
  type Versions,
} from './state.ts';
import { awaitCopies, listFaults, planUndrain, type UpgradeTask } from './tasks.ts';

const afterFinalizing =
  'after finalizing, the only way back is to restore a backup from before it, with the old release';

/** `to` is the release that the operator expects to go back to. */
export function rollbackRules(to: string | undefined): Rules<UpgradeState, UpgradeTask, Versions> {
  return {
    work: ({ version, cluster }) => ({
      why: `rollback to ${version}`,
      nodes: listIds(cluster),
      kind: 'rollback',
      replaces: ['upgrade', 'rollback'],
      changesHosts: true,
    }),
    plan: (state, past) => planRollback(state, past, to),
    verify: (outcome, { version }, { tasks }) => {
      const replaced = tasks.flatMap((task) => (task.kind === 'switch' ? task.node : []));
      return judge(listFaults(outcome, listDeviations(outcome.nodes, version)), {
        text: `All nodes run ${version}`,
        json: { target: version, replaced },
      });
    },
    advise: ({ version }, task) => ({
      state: `The nodes may have different releases${task && 'node' in task ? `, and ${task.node} may be drained or down` : ''}`,
      ways: `run \`engram-ops upgrade rollback --to ${version}\` to go on`,
    }),
  };
}

function planRollback(
  state: UpgradeState,
  past: Past,
  to: string | undefined,
): ProcedurePlan<UpgradeTask> {
  const { version, nodes } = state;
  if (to !== undefined && to !== version)
    throw new Refusal(
      `refused: the cluster's version is ${version}, so it cannot go back to ${to}`,
      { hint: afterFinalizing },
    );
  requireLogins(state, nodes);
  const isNewer = (node: UpgradingNode): boolean =>
    node.host?.release !== version || (node.version ?? version) !== version;
  for (const node of nodes) if (!isNewer(node)) requireOurs(node, past);
  const needsRestart = (node: UpgradingNode): boolean => isNewer(node) || node.state !== 'alive';
  // Nodes that are out of service come first, because no other node may stop until they are back.
  const rank = (node: UpgradingNode): number =>
    Number(node.state === 'alive') * 2 + Number(!node.isDrained);
  const todo = nodes
    .filter((node) => needsRestart(node) || node.isDrained)
    .toSorted((left, right) => rank(left) - rank(right));
  const title = `roll back to ${version}`;
  if (todo.length === 0 && to === undefined && !past.isMarked)
    throw new Refusal(
      `refused: all nodes run ${version}, which is final, and no upgrade is under way`,
      { hint: `there is nothing to roll back; ${afterFinalizing}` },
    );
  if (todo.length === 0) return planNothing(title, 'no node has a newer release');
  const restarted = todo.filter(needsRestart).map(({ id }) => id);
  requireIntact(state.defects, restarted, version);
  requireStartable(state.damage.filter(({ node }) => restarted.includes(node)));
  requireTurns(state.turns, restarted);
  const tasks = todo.map((node) =>
    needsRestart(node) ? planSwitch(node, version) : planUndrain(node, version),
  );
  return { title, tasks: [...tasks, awaitCopies], notes: [] };
}

function planSwitch({ id }: UpgradingNode, release: string): UpgradeTask {
  const what = `Restart ${id} with ${release}, and wait until it has caught up`;
  return { kind: 'switch', node: id, release, awaitsCopies: false, what };
}

/** A node with the old release that is out of service may be somebody else's work. */
function requireOurs({ id, state, isDrained, hasOwnDrain }: UpgradingNode, past: Past): void {
  if (hasOwnDrain || past.isMarked) return;
  if (isDrained) throw refuseDrained(id);
  if (state !== 'alive')
    throw new Refusal(`refused: ${id} has the old release, and is down`, {
      hint: 'bring that node back first, with `engram-ops doctor --first`',
    });
}
