// Carries out the tasks of an upgrade, a rollback and finalizing, on hosts and on pods.
import { Failure, Refusal } from '../../cli/failure.ts';
import { clusterClient, waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import type { StatefulSet } from '../../client/kubernetes/stateful-set.ts';
import { logCommand } from '../../client/log-command.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import { findMember } from '../../procedures/cluster.ts';
import { awaitAllCopies, readCluster, type Within } from '../../procedures/cluster-state.ts';
import { restartInTurn } from '../../procedures/restart/turn.ts';
import type { Run } from '../../procedures/rules.ts';
import { exportSnapshot, takeSnapshot } from '../../procedures/snapshot/take.ts';
import type { WorkOptions } from '../../procedures/terminal.ts';
import {
  requireIntact,
  type Versions,
  wayBackDescription,
} from '../../procedures/upgrade/state.ts';
import type { UpgradeTask } from '../../procedures/upgrade/tasks.ts';
import { readDefects, switchRelease } from './releases.ts';

export type UpgradeSite = {
  readonly connection: Connection;
  readonly options: WorkOptions;
  readonly within: Within;
};

const conflictMs = 15_000;

export async function actOnReleases(
  site: UpgradeSite,
  task: UpgradeTask,
  run: Run<Versions>,
): Promise<unknown> {
  const { connection, within } = site;
  switch (task.kind) {
    case 'check-image':
      return connection.statefulSet && (await requireNewImage(connection.statefulSet, task));
    case 'snapshot':
      return await saveWayBack(site, task.destination, run);
    case 'start':
      return await restartInTurn(task.node, site.options, run.during);
    case 'await':
      return await awaitAlive(site, task.node);
    case 'switch':
      if (task.awaitsCopies) await awaitAllCopies(connection, within);
      return await switchNode(site, task, run);
    case 'undrain':
      return await undrain(connection, task.node);
    case 'await-copies':
      return await awaitAllCopies(connection, within);
    case 'finalize':
      return await clusterClient(connection).send<'finalizeUpgrade'>(
        'POST',
        '/finalize-upgrade',
        {},
      );
  }
}

async function requireNewImage(
  set: StatefulSet,
  { nodes }: { readonly nodes: readonly string[] },
): Promise<void> {
  const [{ status }, pods] = await Promise.all([set.definition(), set.pods()]);
  const current = pods.find(
    ({ metadata: { name, labels } }) =>
      nodes.includes(name) && labels['controller-revision-hash'] === status.updateRevision,
  );
  if (current === undefined) return;
  throw new Failure(
    'check-failed',
    `${current.metadata.name} would come back with the image that it has now`,
    { hint: 'set the new tag in your kustomization, and apply it' },
  );
}

async function saveWayBack(
  { connection, within }: UpgradeSite,
  destination: string | undefined,
  { tell }: Run<Versions>,
): Promise<void> {
  const taken = await takeSnapshot(connection, wayBackDescription, within);
  tell(`Snapshot before the upgrade: ${taken.snapshot}`);
  if (destination !== undefined) await exportSnapshot(connection, taken, destination, tell);
}

async function awaitAlive({ connection, within }: UpgradeSite, node: string): Promise<void> {
  await waitFor(
    async () => findMember(await readCluster(connection, node), node)?.state === 'alive',
    within.ms,
    () => `${node} was not back within ${within.words} (see \`${logCommand(node, 50)}\`)`,
  );
}

async function switchNode(
  { connection, options }: UpgradeSite,
  { node, release }: { readonly node: string; readonly release: string },
  { state, during }: Run<Versions>,
): Promise<void> {
  const before = state.nodes.find(({ id }) => id === node);
  const host = { node, environment: connection.environment };
  if (before?.host) {
    // Hours may have passed since the plan.
    requireIntact(await readDefects([host], release), [node], release);
    await switchRelease(host, release);
  }
  await restartInTurn(node, options, during).catch(async (error: unknown) => {
    // The node keeps running, and must not get the other release by surprise at its next start.
    if (error instanceof Refusal && before?.host) await switchRelease(host, before.host.release);
    throw error;
  });
  const running = findMember(await readCluster(connection, node), node)?.version;
  if (running !== release)
    throw new Failure(
      'check-failed',
      `${node} has come back with ${running}, not with ${release}`,
      {
        hint: `see what \`${connection.statefulSet ? `kubectl describe pod ${node}` : `ssh ${node} systemctl cat engram`}\` starts`,
      },
    );
  if (before?.isDrained) await undrain(connection, node);
}

async function undrain(connection: Connection, node: string): Promise<void> {
  const client = clusterClient(connection, node);
  await retryConflicts(
    () => client.send<'undrainNode'>('POST', `/nodes/${node}/undrain`),
    conflictMs,
  );
}
