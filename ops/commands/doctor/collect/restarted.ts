// A node that stops during the examination has answered the operator and not its peers, as if a port were blocked.
import type { ApiFacts, NodeFacts } from '../facts.ts';
import { askNode } from './api.ts';
import { idOf, type NodeVisit } from './visit.ts';

type Examined = Omit<NodeFacts, 'id'>;

/** Time that a node needs to answer again. With less, its silence would prove nothing. */
const answerMs = 2_000;

/** Asks the nodes again that some host did not reach, and returns those that are no longer the same process. */
export async function findRestarted(
  examined: readonly { readonly visit: NodeVisit; readonly facts: Examined }[],
  visits: readonly NodeVisit[],
): Promise<readonly string[]> {
  const unreached = examined
    .flatMap(({ facts }) => facts.host?.network?.links ?? [])
    .filter(({ tcp, udp }) => tcp === 'blocked' || udp === false)
    .map(({ to }) => to);
  const found = examined.map(async ({ visit, facts: { api } }) => {
    const id = idOf(visit, visits);
    if (api.health === null || !unreached.includes(id) || visit.asking.left() < answerMs) return [];
    const again = await askNode({ ...visit.asking, miss: () => undefined });
    if (!hasRestarted(id, api, again)) return [];
    visit.gaps.push({
      what: 'the incoming traffic',
      why: 'it was drained or stopped during the examination',
    });
    return [id];
  });
  return (await Promise.all(found)).flat();
}

export function hasRestarted(id: string, before: ApiFacts, after: ApiFacts): boolean {
  if (after.health === null)
    return after.failure?.kind === 'starting' || after.failure?.closed !== undefined;
  const [first, second] = [before, after].map(
    ({ members }) => members?.find((member) => member.id === id)?.startedAt ?? null,
  );
  const isDrained = after.health.draining && before.health?.draining === false;
  return isDrained || (first !== null && second !== null && first !== second);
}
