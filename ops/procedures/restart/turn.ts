// The restart of one node as a task of a longer procedure, which holds the lock.
import { readService } from '../../checks/restart/service.ts';
import { lookAtCluster, readGroups } from '../../checks/restart/views.ts';
import type { Connection } from '../../client/connection.ts';
import { note, type WorkOptions } from '../terminal.ts';
import { findWitness } from './assess.ts';
import { readConfigErrors } from './observe.ts';
import { restartSilently } from './restart.ts';
import type { Turn } from './round.ts';

/** Observes the turns of those nodes that serve. A node that gets another release has its settings judged by that. */
export async function readTurns(
  connection: Connection,
  nodes: readonly string[],
  { keepsRelease }: { readonly keepsRelease: boolean },
): Promise<readonly Turn[]> {
  const look = await lookAtCluster(await connection.targets('named'));
  const read = async (node: string): Promise<readonly Turn[]> => {
    const witness = findWitness(look, node);
    if (witness === undefined || !look.views.some((view) => view.node === node)) return [];
    const host = connection.statefulSet ? null : { node, environment: connection.environment };
    const [groups, service, configErrors] = await Promise.all([
      readGroups(witness),
      host && readService(host),
      host && keepsRelease ? readConfigErrors(host, []) : [],
    ]);
    return [{ node, groups, enabled: service?.enabled ?? null, configErrors }];
  };
  return (await Promise.all(nodes.map(read))).flat();
}

export async function restartInTurn(
  node: string,
  options: WorkOptions & { readonly reboot?: boolean },
  during: string,
): Promise<void> {
  const { notes } = await restartSilently(node, { ...options, during, wait: true });
  for (const line of new Set(notes)) note(line);
}
