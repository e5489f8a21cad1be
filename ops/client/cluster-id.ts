// Which cluster the operator means.
import { visibleText } from '../../cluster/contract/functions.ts';
import { Failure } from '../cli/failure.ts';
import type { Connection } from './connection.ts';
import { get } from './node-api.ts';

/** The pinned id, or else the one that the nodes report; undefined if none does. Throws if they report several. */
export async function findClusterId(
  connection: Pick<Connection, 'clusterId' | 'locate' | 'targets'>,
): Promise<string | undefined> {
  if (connection.clusterId !== undefined) return connection.clusterId;
  const targets = [...(await connection.targets('named')), ...(await connection.locate())];
  const urls = [...new Set(targets.map(({ url }) => url))];
  const answers = await Promise.all(
    urls.map(async (url) => ({ url, id: await askClusterId(url) })),
  );
  const seen = answers.filter(({ id }) => id !== undefined);
  if (new Set(seen.map(({ id }) => id)).size < 2) return seen[0]?.id;
  throw new Failure('could-not', 'The nodes belong to different clusters', {
    details: seen.map(({ url, id }) => visibleText(`${url}: ${id}`)),
    hint: 'find out which one has your data, and run `engram-ops config set ENGRAM_CLUSTER_ID ID`',
  });
}

async function askClusterId(url: string): Promise<string | undefined> {
  try {
    return (await get(url, '/api/v1/cluster/members')).cluster_id ?? undefined;
  } catch (error) {
    if (error instanceof Failure) return undefined;
    throw error;
  }
}
