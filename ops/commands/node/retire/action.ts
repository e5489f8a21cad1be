// `node remove` and `node replace`: connects their rules with the cluster.
import { Failure } from '../../../cli/failure.ts';
import { connect } from '../../../connect/connect.ts';
import { findMember } from '../../../procedures/cluster.ts';
import { parseWithin, readCluster, readProblems } from '../../../procedures/cluster-state.ts';
import { runProcedure } from '../../../procedures/frame.ts';
import {
  type Departure,
  type RemovalState,
  type RemovalTask,
  removalRules,
} from '../../../procedures/nodes/removal.ts';
import {
  isAddition,
  type ReplacementOutcome,
  type ReplacementState,
  type ReplacementTask,
  replacementRules,
} from '../../../procedures/nodes/replacement.ts';
import type { Access } from '../../../procedures/rules.ts';
import { openTerminal, type WorkOptions } from '../../../procedures/terminal.ts';
import { actOnNewcomer, listUnseeded, observeAddition } from '../add/access.ts';
import { requireNodeName } from '../add/action.ts';
import { readSeedLists } from '../seeds.ts';
import {
  actOnLeaving,
  type Leaving,
  listOthersLeaving,
  observeDeparture,
  readClusterWithout,
} from './access.ts';

type Options = WorkOptions & { readonly within: string };

export async function removeNode(
  name: string,
  options: Options & { readonly dead?: boolean },
): Promise<void> {
  const leaving = await openLeaving(name, options);
  const { connection, node } = leaving;
  const isDead = options.dead === true;
  const access: Access<RemovalState, RemovalTask, Departure> = {
    observe: async () => {
      const cluster = await (isDead ? readClusterWithout(leaving) : readCluster(connection, node));
      const departure = await observeDeparture(leaving, cluster);
      const isServing =
        findMember(departure.cluster, node)?.state === 'alive' && departure.decommission !== 'open';
      const problems = isServing && !isDead ? await readProblems(connection) : [];
      const othersLeaving = await listOthersLeaving(leaving, departure.cluster);
      return { ...departure, problems, othersLeaving };
    },
    act: (task) => actOnLeaving(leaving, task),
    measure: () => measureDeparture(leaving),
  };
  const rules = removalRules({ node, isDead });
  await runProcedure({ rules, access }, openTerminal(connection), options);
}

export async function replaceNode(
  name: string,
  successor: string,
  options: Options,
): Promise<void> {
  requireNodeName(successor);
  const leaving = await openLeaving(name, options);
  const { connection, node } = leaving;
  if (connection.statefulSet || successor === node)
    throw new Failure('usage', `${node} would keep its name, so it needs no replacement`, {
      hint: connection.statefulSet
        ? 'give the pod a new volume'
        : `run \`engram-ops node rebuild ${node}\``,
    });
  const addition = { ...leaving, node: successor, replaces: node };
  const access: Access<ReplacementState, ReplacementTask, ReplacementOutcome> = {
    observe: async () => {
      const cluster = await readClusterWithout(leaving);
      const [arrival, departure] = await Promise.all([
        observeAddition(addition, cluster),
        observeDeparture(leaving, cluster),
      ]);
      return { ...arrival, ...departure };
    },
    act: (task, run) =>
      isAddition(task) ? actOnNewcomer(addition, task, run) : actOnLeaving(leaving, task),
    measure: async () => {
      const departure = await measureDeparture(leaving);
      const lists = await readSeedLists(connection, departure.cluster, successor);
      return { ...departure, unseeded: listUnseeded(lists, successor) };
    },
  };
  const rules = replacementRules(node, successor);
  await runProcedure({ rules, access }, openTerminal(connection), options);
}

async function openLeaving(name: string, options: Options): Promise<Leaving> {
  const within = parseWithin(options.within);
  const connection = await connect(options);
  return { connection, node: connection.requireNode(name), within };
}

async function measureDeparture(leaving: Leaving): Promise<Departure> {
  return await observeDeparture(leaving, await readCluster(leaving.connection, leaving.node));
}
