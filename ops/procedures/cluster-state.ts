// What procedures require of the cluster before they begin, and wait for before they go on.
import { askReport } from '../checks/health/ask.ts';
import { checkCluster } from '../checks/health/checks.ts';
import { describeReason, Refusal } from '../cli/failure.ts';
import { waitUntil } from '../cli/wait.ts';
import { clusterClient, waitFor } from '../client/cluster-client.ts';
import type { Connection } from '../client/connection.ts';

/** The limit of a wait, in milliseconds and as the operator has written it. */
export type Within = { readonly ms: number; readonly words: string };

/** Under load, a copy is behind or a node is suspect for a moment. */
const calm = { timeoutMs: 15_000, intervalMs: 500 };

export async function requireHealthy(connection: Connection): Promise<void> {
  let details: readonly string[] = [];
  const isHealthy = async (): Promise<boolean> => {
    const targets = await connection.targets();
    const reports = await Promise.all(targets.map(({ node, url }) => askReport(node, url)));
    const failed = checkCluster(reports).filter(({ state }) => state === 'fail');
    details = failed.map(({ name, detail }) => `${name}: ${detail}`);
    return details.length === 0;
  };
  if (await waitUntil(isHealthy, calm)) return;
  throw new Refusal('refused: the cluster is not healthy', {
    details,
    hint: 'run `engram-ops doctor --first`, fix what it finds, and start again',
  });
}

/** Refuses unless a majority answers, and sees every other node alive. Returns whether it also sees this one. */
export async function requireOthersAlive(connection: Connection, node: string): Promise<boolean> {
  let problem = '';
  let isAlive = false;
  const look = async (): Promise<boolean> => {
    const status = await clusterClient(connection, node)
      .get<'getPartitionStatus'>('/partition/status')
      .catch(describeReason);
    if (typeof status === 'string' || !status.is_majority) {
      problem = 'no majority of the nodes answers';
      return false;
    }
    const away = status.members.filter(({ id, state }) => id !== node && state !== 'alive');
    isAlive = status.members.some(({ id, state }) => id === node && state === 'alive');
    problem = `${away.map(({ id }) => id).join(' and ')} ${away.length === 1 ? 'is' : 'are'} missing too`;
    return away.length === 0;
  };
  if (await waitUntil(look, calm)) return isAlive;
  throw new Refusal(
    `refused: ${problem}, so the disk of ${node} may hold the last copy of some writes`,
    {
      hint: 'change nothing on that disk; bring the other nodes back first, with `engram-ops doctor --first`',
    },
  );
}

/** Waits until every node is alive, and every space has all its copies up to date. */
export async function awaitAllCopies(connection: Connection, within: Within): Promise<void> {
  const client = clusterClient(connection);
  let lacking: readonly string[] = [];
  const isWhole = async (): Promise<boolean> => {
    const status = await client.get<'getReplicationStatus'>('/replication/status');
    const { members } = await client.get<'getMembers'>('/members');
    const away = members.filter(({ state }) => state !== 'alive').map(({ id }) => id);
    lacking = [...away, ...status.under_replicated];
    return status.healthy && lacking.length === 0;
  };
  await waitFor(isWhole, within.ms, () => {
    const what = lacking.join(', ') || 'no node answers';
    return `The cluster did not become healthy within ${within.words} (${what})`;
  });
}
