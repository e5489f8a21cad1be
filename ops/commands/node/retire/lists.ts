// Takes a node that has left out of the places that still name it: its own service, seed lists and the settings.
import { readSettings, writeSetting } from '../../../cli/settings.ts';
import { clusterClient } from '../../../client/cluster-client.ts';
import type { Connection } from '../../../client/connection.ts';
import { editConfig } from '../../../client/edit/config.ts';
import { findSeeds } from '../../../client/edit/seeds.ts';
import { loginFailed, remoteOn } from '../../../client/ssh.ts';

/** Returns whether a login on the host succeeds. */
export async function isReachable({ environment }: Connection, node: string): Promise<boolean> {
  const { code } = await remoteOn(node, environment).run('true');
  return code !== null && code !== loginFailed;
}

/** A service that is only stopped would start again at the next boot, with data that the cluster has given up. */
export async function disableService({ environment }: Connection, node: string): Promise<void> {
  const script = 'sudo systemctl disable --no-reload --now engram';
  await remoteOn(node, environment).runOrThrow(script, 'did not disable its service');
}

export async function listOthers(connection: Connection, node: string) {
  const { members } = await clusterClient(connection, node).get<'getMembers'>('/members');
  return members.filter(({ id, state }) => id !== node && state === 'alive');
}

/** A seed that never answers delays every start. The nodes read the list when they start, so none is restarted. */
export async function removeSeed(connection: Connection, node: string): Promise<void> {
  const { environment } = connection;
  for (const { id } of await listOthers(connection, node)) {
    const list = findSeeds(await remoteOn(id, environment).readConfig());
    for (const seed of list?.seeds.filter((one) => one.replace(/:\d+$/, '') === node) ?? [])
      await editConfig(
        { node: id, environment },
        list?.key ?? '',
        { remove: seed },
        { again: true },
      );
  }
}

/** Returns a sentence if the operator has to change the setting, because it does not come from their own file. */
export async function updateClusterNodes(
  connection: Connection,
  node: string,
): Promise<string | undefined> {
  const { CLUSTER_NODES: used, ...environment } = process.env;
  const entries = used?.split(/[\s,]+/) ?? [];
  const nameOf = (entry: string): string => entry.replace(/^\w+:\/\/|(:\d+)?\/?$/g, '');
  const old = entries.find((entry) => nameOf(entry) === node);
  if (old === undefined) return undefined;
  const others = await listOthers(connection, node);
  const next = others.map(({ id }) => old.replace(node, id)).join(',');
  if (readSettings(environment).get('CLUSTER_NODES')?.value !== used)
    return `CLUSTER_NODES is set in your shell. Change it to ${next}`;
  writeSetting(environment, 'CLUSTER_NODES', next);
  return undefined;
}
