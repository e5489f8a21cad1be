// Reads the contents of every space: the number of memories and the root hash that all copies agree on.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { Failure } from '../../cli/failure.ts';
import { get, getPath } from '../../client/node-api.ts';
import { type Baseline, baselineVersion } from './baseline.ts';

/** A request for every space at once would overload the node. */
const spacesAtOnce = 8;

/** Throws a Failure while copies differ, because there is no single root to record then. */
export async function readContents(url: string, now: Date): Promise<Baseline> {
  const convergence = await get(url, '/api/v1/cluster/convergence');
  if (!convergence.converged) {
    throw new Failure('check-failed', 'The copies of the spaces are not equal', {
      hint: 'see `engram-ops convergence status`; if clients are writing, run the command again',
    });
  }
  const readSpace = async ({ space, roots }: (typeof convergence.per_space)[number]) => {
    const root = Object.values(roots)[0];
    if (root === undefined) throw new Failure('check-failed', `No copy of \`${space}\` answers`);
    return [space, { memories: await countOf(url, space), root }] as const;
  };
  const spaces = [];
  for (let from = 0; from < convergence.per_space.length; from += spacesAtOnce) {
    const batch = convergence.per_space.slice(from, from + spacesAtOnce);
    spaces.push(...(await Promise.all(batch.map(readSpace))));
  }
  return {
    version: baselineVersion,
    recorded_at: now.toISOString(),
    spaces: Object.fromEntries(spaces),
  };
}

async function countOf(url: string, space: string): Promise<number> {
  const path = `/api/v1/memories?space=${encodeURIComponent(space)}&limit=1`;
  return (await getPath<ResponseOf<'listMemories'>>(url, path)).tier_counts.total;
}
