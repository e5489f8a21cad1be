// The first lines of the screen: whether the alert is still true, and what clients notice. The functions are pure.
import { joinNames } from '../../../../host/index.ts';
import { findGauges } from '../../../checks/condition/gauges.ts';
import type { Look } from '../../../checks/condition/look.ts';
import { listKinds } from '../../../checks/condition/measure.ts';
import { sumMetric, sumUp } from '../../../checks/condition/metrics.ts';
import { findStates, listMajority } from '../../../checks/condition/states.ts';
import { dropRepeats, type Symptom } from '../../../checks/condition/symptom.ts';
import type { Facts } from '../facts.ts';
import { isRemoved } from '../findings/situation.ts';

export type AlertState = {
  readonly name: string;
  readonly state: 'wrong' | 'over' | 'unknown';
  readonly symptoms: readonly Symptom[];
  /** Why it could not be measured. */
  readonly gaps: readonly string[];
};

/** Only the nodes that had answered were asked for the glance, so this adds the others. */
export function completeGlance(facts: Facts, glance: Look): Look {
  const silent = facts.nodes
    .filter((node) => node.api.health === null && !isRemoved(node, facts))
    .map(({ id, api }) => ({ node: id, why: api.failure?.text ?? 'no answer' }));
  return { ...glance, silent: [...silent, ...glance.silent] };
}

/** Returns the symptoms of the alert that one look shows. Without any, it takes a measurement to call it over. */
export function findAlertSymptoms(name: string, look: Look): readonly Symptom[] {
  const kinds = listKinds([name]);
  return [...findStates(look), ...findGauges(look)].filter(({ kind }) => kinds.includes(kind));
}

const symptomsMax = 3;

/** `isClear`: there is no finding. Otherwise, the first line must not read as an all-clear. */
export function describeAlert(
  { name, state, symptoms, gaps }: AlertState,
  facts: Facts,
  isClear: boolean,
): string {
  if (state === 'over')
    return isClear
      ? `${name} is no longer true.`
      : `${name} is not true at this moment, but there is a problem.`;
  if (state === 'unknown') return `${name} could not be measured: ${gaps.join('; ')}.`;
  const down = symptoms.flatMap(({ kind, node }) =>
    kind === 'down' && node !== null ? [node] : [],
  );
  const others = dropRepeats(symptoms).filter(({ kind }) => kind !== 'down');
  const texts = [...describeSilence(down, facts), ...others.map(({ text }) => text)];
  return `${name} is still true: ${texts.slice(0, symptomsMax).join('; ')}.`;
}

/** A node whose address gives an answer that is not a node's must not be called silent. */
function describeSilence(nodes: readonly string[], facts: Facts): readonly string[] {
  const foreign = nodes.filter((node) =>
    facts.nodes.some(({ id, api }) => id === node && api.failure?.kind === 'foreign'),
  );
  const silent = nodes.filter((node) => !foreign.includes(node));
  const texts: string[] = [];
  if (silent.length > 0)
    texts.push(`${joinNames(silent)} ${silent.length === 1 ? 'does' : 'do'} not answer`);
  if (foreign.length > 0) {
    const verb = foreign.length === 1 ? 'answers' : 'answer';
    texts.push(`${joinNames(foreign)} ${verb}, but not with the health of a cluster's node`);
  }
  return texts;
}

/** For the screen without an alert. */
export function describeAbsent({ silent }: Look, facts: Facts): readonly string[] {
  const nodes = silent.map(({ node }) => node);
  return describeSilence(nodes, facts).map((text) => `${text}.`);
}

export function describeClients(look: Look): string {
  if (look.readings.length === 0)
    return 'No node reports its health to this host, so clients may not be served at all.';
  const majority = listMajority(look);
  const [first] = majority;
  if (first === undefined) return 'No node has a majority, so all writes are refused.';
  const stuck = Math.min(
    ...majority.map(({ metrics }) => sumMetric(metrics, 'engram_cluster_spaces_without_quorum')),
  );
  const serving = majority.filter(({ isWritable }) => isWritable).map(({ node }) => node);
  const refusing = look.readings.map(({ node }) => node).filter((node) => !serving.includes(node));
  const voters = sumMetric(first.metrics, 'engram_cluster_partition_total');
  const sentences = [
    stuck > 0 ? `${stuck === 1 ? 'One space refuses' : `${stuck} spaces refuse`} writes.` : '',
    refusing.length > 0 ? `Writes through ${joinNames(refusing)} are refused.` : '',
    stuck === 0 && serving.length > 0 ? `All spaces have a majority on ${joinNames(serving)}.` : '',
    describeLastMinute(look),
    2 * (majority.length - 1) <= voters && majority.length < voters
      ? 'One more failure would stop all writes.'
      : '',
  ];
  return sentences.filter((sentence) => sentence !== '').join(' ');
}

function describeLastMinute({ readings }: Look): string {
  const counts = readings.flatMap(({ recent }) => recent ?? []);
  if (counts.length === 0) return '';
  const failed = sumUp(counts.map((one) => one.failed));
  const late = sumUp(counts.map((one) => one.late));
  const served = sumUp(counts.flatMap(({ clients }) => clients.map(({ requests }) => requests)));
  // Under overload, the counts of the clients can add up to less than these. No total is better than a wrong one.
  if (served < Math.max(failed, late))
    return `In the last minute, ${failed} requests failed, and ${late} were slow.`;
  return `In the last minute, clients made ${served} requests: ${failed} failed, and ${late} were slow.`;
}
