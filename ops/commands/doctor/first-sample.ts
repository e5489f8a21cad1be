// What HTTP shows in the first moment, while the examination is still under way.
import { type Look, takeLook } from '../../checks/condition/look.ts';
import { sumMetric } from '../../checks/condition/metrics.ts';
import { listMajority, listUnasked } from '../../checks/condition/states.ts';
import { NoAnswer } from '../../client/http.ts';
import type { Target } from '../../client/targets.ts';
import { health } from './collect/answers.ts';
import { accept, get } from './collect/get.ts';

/**
 * A node that takes longer than the first is left out, which is right if the others have given it up too. Otherwise it
 * gets the second.
 */
const patienceMs = [400, 2_000];

/** Resolves to undefined unless the nodes that answer soon tell the whole state of the cluster. */
export async function takeFirstSample(targets: readonly Target[]): Promise<Look | undefined> {
  for (const timeoutMs of patienceMs) {
    const { nodes, silences } = await askWhoAnswers(targets, timeoutMs);
    if (nodes.length + silences.length < targets.length) return undefined;
    const look = await takeLook(nodes, () => []);
    if (isConclusive(look, silences)) return look;
    if (!silences.includes('timeout')) return undefined;
  }
  return undefined;
}

async function askWhoAnswers(targets: readonly Target[], timeoutMs: number) {
  const replies = await Promise.all(
    targets.map(async (target) => {
      // Whatever answers may be no node, so it gets no key yet.
      const reply = await get({
        url: `${target.url}/health`,
        timeoutMs,
        anonymous: true,
      });
      return { target, answer: reply.answer, id: accept(health, reply)?.node_id };
    }),
  );
  const nodes = replies
    .flatMap(({ target, id }) => (id ? { node: id, url: target.url } : []))
    .sort((left, right) => left.node.localeCompare(right.node, 'en', { numeric: true }));
  const silences = replies.flatMap(({ answer }) =>
    answer instanceof NoAnswer ? [answer.kind] : [],
  );
  return { nodes, silences };
}

/** `silences` says for each of the operator's nodes that did not answer why that was. */
export function isConclusive(look: Look, silences: readonly NoAnswer['kind'][]): boolean {
  const { readings, silent } = look;
  if (readings.length === 0 || silent.length > 0) return false;
  if (listMajority(look).length > 0) {
    const unasked = listUnasked(look);
    return unasked.length <= silences.length && unasked.every(({ isAlive }) => !isAlive);
  }
  // The nodes that are slow or were not asked could have a majority of their own, unless they are too few.
  const voters = readings.map(({ metrics }) =>
    sumMetric(metrics, 'engram_cluster_partition_total'),
  );
  const closed = silences.filter((kind) => kind === 'refused');
  return 2 * (readings.length + closed.length) >= Math.max(...voters);
}
