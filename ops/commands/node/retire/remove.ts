// `node remove`: takes a node out of the cluster for good, and out of the lists that name it.
import { parseDuration } from '../../../cli/duration.ts';
import { Refusal } from '../../../cli/failure.ts';
import { print, printJson } from '../../../cli/output.ts';
import type { Connection } from '../../../client/connection.ts';
import { connect } from '../../../connect/connect.ts';
import { requireHealthy } from '../../../procedures/cluster-state.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  runTasks,
  type Task,
  type WorkOptions,
} from '../../../procedures/work.ts';
import {
  decommission,
  forget,
  readStanding,
  removePod,
  requireDead,
  requireEnoughNodes,
  requireKnown,
  requireLastPod,
  type Standing,
} from './leave.ts';
import {
  disableService,
  isReachable,
  listOthers,
  removeSeed,
  updateClusterNodes,
} from './lists.ts';

type Options = WorkOptions & { readonly dead?: boolean; readonly within: string };

export async function removeNode(name: string, options: Options): Promise<void> {
  const connection = await connect(options);
  const node = connection.requireNode(name);
  const others = (await listOthers(connection, node)).map(({ id }) => id);
  // The mark is on a node that stays too, so that a second call finds it although this host is off.
  const work = { why: `${options.dead ? 'forget' : 'remove'} ${node}`, nodes: [node, ...others] };
  const isMarked = await requireUnmarked(connection, work, options);
  const standing = await readStanding(connection, node);
  if (standing === 'gone') await requireKnown(connection, node, isMarked);
  else await requireRemovable(connection, node, standing, options);
  const { tasks, notes } = await planRemoval(connection, node, standing, options);
  if (options.dryRun)
    return printPlan(
      options,
      `remove ${node}`,
      tasks.map(({ what }) => what),
      notes,
    );
  await doWork(connection, work, options, () => runTasks(tasks, options));
  if (options.json) printJson({ node, state: 'removed' });
  else print(`${node} is removed`);
}

async function requireRemovable(
  connection: Connection,
  node: string,
  standing: Standing,
  { dead }: Options,
): Promise<void> {
  if (connection.statefulSet) await requireLastPod(connection.statefulSet, node);
  if (standing === 'down' && !dead)
    throw new Refusal(`refused: ${node} is down, so it cannot hand over its copies`, {
      hint: 'bring it back first; if it is gone for good, add --dead',
    });
  if (dead) await requireDead(connection, node);
  await requireEnoughNodes(connection, node);
  if (standing === 'serving' && !dead) await requireHealthy(connection);
}

/** Returns the tasks with which a node leaves. Those of a dead node begin by making sure that it stays down. */
export async function planRemoval(
  connection: Connection,
  node: string,
  standing: Standing,
  options: Options,
): Promise<{ readonly tasks: readonly Task[]; readonly notes: readonly string[] }> {
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const { statefulSet } = connection;
  const handOver = {
    what: `Move the copies of ${node} to the other nodes, and let it leave`,
    run: () => decommission(connection, node, within),
  };
  const replaceCopies = {
    what: `Create the copies of ${node} on the other nodes, and forget it`,
    run: () => forget(connection, node, within),
  };
  const leave = standing === 'gone' ? [] : [options.dead ? replaceCopies : handOver];
  if (statefulSet) {
    const scale = {
      what: 'Scale the StatefulSet down by one',
      run: () => removePod(connection, statefulSet, node, within),
    };
    return { tasks: [...leave, scale], notes: [] };
  }
  const isUp = await isReachable(connection, node);
  const disable = isUp
    ? [{ what: `Disable the service on ${node}`, run: () => disableService(connection, node) }]
    : [];
  const unlist = {
    what: `Take ${node} out of the seed lists, and out of CLUSTER_NODES in your settings`,
    run: async () => {
      await removeSeed(connection, node);
      const advice = await updateClusterNodes(connection, node);
      if (advice) process.stderr.write(`note: ${advice}\n`);
    },
  };
  return {
    tasks: options.dead ? [...disable, ...leave, unlist] : [...leave, ...disable, unlist],
    notes: isUp ? [] : [`The host ${node} does not answer. Make sure that it stays off`],
  };
}
