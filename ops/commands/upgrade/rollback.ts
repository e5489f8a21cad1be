// `upgrade rollback`: puts the cluster's finalized release back on every node that has a newer one.
import { parseDuration } from '../../cli/duration.ts';
import { Failure, Refusal } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { clusterClient } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import { connect } from '../../connect/connect.ts';
import { awaitAllCopies } from '../../procedures/cluster-state.ts';
import { restartSilently } from '../../procedures/restart/restart.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  tell,
  type WorkOptions,
} from '../../procedures/work.ts';
import { readLink, requireIntact, switchRelease } from './releases.ts';
import { surveyVersions } from './run.ts';

type Options = WorkOptions & { readonly to?: string; readonly within: string };

type RollingNode = {
  readonly id: string;
  readonly isAlive: boolean;
  readonly isDrained: boolean;
  /** It runs another release than the old one, or would start with another. */
  readonly isNewer: boolean;
};

export async function rollBackUpgrade(options: Options): Promise<void> {
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'The release of a pod comes from its manifests', {
      hint: 'set the old tag in your kustomization, and follow the runbook `restart-pods`',
    });
  const { current, nodes: members } = await surveyVersions(await connection.targets());
  if (options.to !== undefined && options.to !== current)
    throw new Refusal(
      `refused: the cluster's version is ${current}, so it cannot go back to ${options.to}`,
      {
        hint: 'after finalizing, the only way back is to restore the snapshot from before the upgrade into a new cluster',
      },
    );
  const work = {
    why: `rollback to ${current}`,
    nodes: members.map(({ id }) => id),
    replaces: /^(upgrade|rollback) (to|by) /,
  };
  const isMarked = await requireUnmarked(connection, work, options);
  const todo = chooseNodes(await readNodes(connection, members, current), isMarked);
  const toHost = ({ id }: RollingNode) => ({ node: id, environment: connection.environment });
  await requireIntact(todo.map(toHost), current);
  if (options.dryRun) {
    const steps = todo.map(
      ({ id }) => `Restart ${id} with ${current}, and wait until it has caught up`,
    );
    return printPlan(options, `roll back to ${current}`, steps);
  }
  await doWork(connection, work, options, async (during) => {
    for (const node of todo) {
      await switchRelease(toHost(node), current);
      await restartSilently(node.id, { ...options, during, wait: true });
      if (node.isDrained) await undrain(connection, node.id);
      tell(options, `${node.id} is back with ${current}`);
    }
    await awaitAllCopies(connection, within);
  });
  if (options.json) printJson({ target: current, replaced: todo.map(({ id }) => id) });
  else print(`All nodes run ${current}`);
}

async function readNodes(
  connection: Connection,
  voters: readonly { readonly id: string; readonly version: string | null }[],
  old: string,
): Promise<readonly RollingNode[]> {
  const { members } = await clusterClient(connection).get<'getMembers'>('/members?include=left');
  return await Promise.all(
    voters.map(async ({ id, version }) => {
      const member = members.find((one) => one.id === id);
      const { release } = await readLink({ node: id, environment: connection.environment });
      const isNewer = release !== old || (version ?? old) !== old;
      return {
        id,
        isNewer,
        isAlive: member?.state === 'alive',
        isDrained: member?.draining === true,
      };
    }),
  );
}

/** Nodes that are out of service come first, because no other node may stop until they are back. */
function chooseNodes(nodes: readonly RollingNode[], isMarked: boolean): readonly RollingNode[] {
  const foreign = nodes.find(({ isDrained, isNewer }) => isDrained && !isNewer && !isMarked);
  if (foreign)
    throw new Refusal(
      `refused: ${foreign.id} has the old release and is drained, perhaps for other work`,
      {
        hint: `ask who drained it; \`engram-ops node undrain ${foreign.id}\` ends the drain`,
      },
    );
  const rank = ({ isAlive, isDrained }: RollingNode): number =>
    Number(isAlive) * 2 + Number(!isDrained);
  return nodes
    .filter(({ isNewer, isDrained }) => isNewer || isDrained)
    .toSorted((left, right) => rank(left) - rank(right));
}

async function undrain(connection: Connection, node: string): Promise<void> {
  const client = clusterClient(connection, node);
  await retryConflicts(() => client.send<'undrainNode'>('POST', `/nodes/${node}/undrain`), 15_000);
}
