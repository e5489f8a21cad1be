// Says which writes a restore or a revert takes out of the cluster, and where that count ends. Pure.
import { Refusal } from '../../cli/failure.ts';
import { joinNodes } from './nodes.ts';
import { formatMoment, type GroupWrites, type NodeData, type WriteCount } from './state.ts';

export function describeLosses(
  counts: readonly WriteCount[],
  hosts: readonly NodeData[],
): readonly string[] {
  const lines = listWrites(counts, hosts);
  const gaps = listGaps(counts);
  if (gaps.length > 0)
    return [
      `Writes that will be lost, as far as they could be counted:${lines.length === 0 ? ' none' : ''}`,
      ...lines,
      ...gaps,
    ];
  if (lines.length === 0) return ['Writes that will be lost: none so far'];
  return ['Writes that will be lost, besides any that arrive from now on:', ...lines];
}

/** True only if it was measured. */
export function isUnwritten(counts: readonly WriteCount[]): boolean {
  return (
    counts.length > 0 && counts.every(({ groups, gap }) => groups.length === 0 && gap === undefined)
  );
}

/** For a restore that has ended. Starting the nodes again would leave the later writes in place. */
export function refuseRepeat(
  targetMs: number,
  counts: readonly WriteCount[],
  hosts: readonly NodeData[],
): Refusal {
  const lines = listWrites(counts, hosts).map((line) => line.trim());
  const since = lines.length > 0 ? 'has taken writes since' : 'may have taken writes since';
  return new Refusal(
    `refused: the cluster was restored to ${formatMoment(targetMs)} already, and ${since}`,
    {
      details: [...lines, ...listGaps(counts)],
      hint: 'to drop them as well, choose a time one second earlier, or take the restore back with --revert and then repeat it',
    },
  );
}

function listGaps(counts: readonly WriteCount[]): readonly string[] {
  const unsure = counts.filter(({ gap }) => gap !== undefined);
  return [...Map.groupBy(unsure, ({ gap }) => gap)].map(
    ([gap, nodes]) => `There may be more on ${joinNodes(nodes)}: ${gap}`,
  );
}

/** Copies in one history have the same writes, so the longest one counts. Another history has other writes. */
function listWrites(counts: readonly WriteCount[], hosts: readonly NodeData[]): readonly string[] {
  const histories = Map.groupBy(
    counts.filter(({ groups }) => groups.length > 0),
    ({ node }) => hosts.find((host) => host.node === node)?.history,
  );
  return [...histories.values()].flatMap((same) => {
    const rising = same.flatMap(({ groups }) => groups).toSorted((a, b) => a.writes - b.writes);
    const longest = [...new Map(rising.map((row) => [row.group, row])).values()];
    const where = histories.size > 1 ? `, on ${joinNodes(same)}` : '';
    return longest
      .toSorted((a, b) => b.writes - a.writes)
      .map((row) => `  ${describeGroup(row)}${where}`);
  });
}

const namedMax = 5;

function describeGroup({ group, writes, firstAt, lastAt, changes = [] }: GroupWrites): string {
  const span = `from ${firstAt} to ${lastAt}`;
  if (group !== '_catalog') return `${writes} writes to ${group}, ${span}`;
  const count = `${writes} ${writes === 1 ? 'change' : 'changes'} of spaces, nodes or settings, ${span}`;
  if (changes.length === 0) return count;
  const rest = changes.length > namedMax ? [`and ${changes.length - namedMax} more`] : [];
  return `${count}: ${[...changes.slice(0, namedMax), ...rest].join(', ')}`;
}
