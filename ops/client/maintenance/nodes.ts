// The ids of all nodes, also while none of them answers.

import { findSyntaxError, readValues } from '../../../host/index.ts';
import { describeReason } from '../../cli/failure.ts';
import type { Connection } from '../connection.ts';
import { findSeeds } from '../edit/seeds.ts';
import { configPath, type Host, readHostFile } from '../host-file.ts';
import { isHostName } from '../ssh.ts';

/** Null if the host has no configuration that can be read. */
export async function readValidConfig(host: Host): Promise<string | null> {
  const file = await readHostFile(host, configPath).catch(describeReason);
  if (typeof file === 'string' || file.bytes === null) return null;
  return findSyntaxError(String(file.bytes)) === null ? String(file.bytes) : null;
}

/** The members; if no node lists them, the named nodes and the seeds in their configurations. */
export async function listNodes(connection: Connection): Promise<readonly string[]> {
  const { statefulSet, testCluster, environment } = connection;
  if (statefulSet) {
    const { replicas } = (await statefulSet.definition()).spec;
    return Array.from({ length: replicas }, (_, at) => `${statefulSet.name}-${at}`);
  }
  if (testCluster) return (await connection.locate()).map(({ node }) => node);
  const members = await connection.all().catch(describeReason);
  if (typeof members !== 'string') return members.map(({ id }) => id);
  const toHosts = (words: readonly string[]) =>
    [...new Set(words.map((word) => word.replace(/^\w+:\/\/|(:\d+)?\/?$/g, '')))].filter(
      isHostName,
    );
  const identify = async (node: string) => {
    const text = (await readValidConfig({ node, environment })) ?? '';
    return {
      id: String(readValues(text).get('cluster.node_id') || node),
      seeds: findSeeds(text)?.seeds ?? [],
    };
  };
  const names = toHosts((await connection.targets('named')).map(({ node }) => node));
  const named = await Promise.all(names.map(identify));
  const others = toHosts(named.flatMap(({ seeds }) => seeds)).filter(
    (name) => !names.includes(name),
  );
  const all = [...named, ...(await Promise.all(others.map(identify)))];
  return [...new Set(all.map(({ id }) => id))].sort();
}
