// The rule for how long to watch: from the looks so far to the symptoms, or to one more look. Pure functions.
import { findGauges, listMissingGauges } from './gauges.ts';
import type { Look } from './look.ts';
import { listPauses, requestsMin } from './pauses.ts';
import {
  countLastMinute,
  countOperations,
  findLastingRates,
  findRates,
  isMostlyLate,
  sumGrowth,
  wasTroubled,
} from './rates.ts';
import { findStates, isDrained, listMajority, listUnasked } from './states.ts';
import type { Kind, Symptom } from './symptom.ts';

export type Question = {
  readonly kinds: readonly Kind[];
  readonly isExcused: (symptom: Symptom) => boolean;
  /**
   * What an all-clear takes. `glance`: one clean look, if the last minute was clean too. `normal`: a calm period.
   * `strict`: twice as long, because trouble that comes and goes was just seen.
   */
  readonly proof: 'glance' | 'normal' | 'strict';
  /** Whether a slow minute does not lengthen the watch, as in the bundles of earlier releases. Absent: it does. */
  readonly isBrief?: true;
};

const calmSeconds = 5;
const longestSeconds = 15;
/** A state must be seen so often. */
const looksMin = 3;

export const rateKinds: readonly Kind[] = ['refusals', 'errors', 'reads', 'writes', 'lag'];
/** The nodes that answer can judge these without the others. */
const sharedKinds: readonly Kind[] = [
  'majority',
  'quorum',
  'cut',
  'copies',
  'snapshot',
  'rebalance',
];

/** Undefined: look again. */
export function judgeLooks(
  looks: readonly Look[],
  question: Question,
): readonly Symptom[] | undefined {
  const [first, last] = [looks[0], looks.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const select = <One extends Symptom>(all: readonly One[], look = last): readonly One[] =>
    all
      .map((one) => ({ ...one, drained: isDrained(look, one.node) }))
      .filter((one) => question.kinds.includes(one.kind) && !question.isExcused(one));
  const states = looks.map((look) => select([...findStates(look), ...findGauges(look)], look));
  const hasRates =
    listMajority(last).length > 0 && question.kinds.some((one) => rateKinds.includes(one));
  const isQuiet = question.proof === 'glance' && !wasTroubled(first);
  if (states.flat().length === 0 && (!hasRates || isQuiet)) return [];
  const latest = states.slice(-looksMin);
  const current = states.at(-1) ?? [];
  const countIn = (lists: typeof states, { text }: Symptom): number =>
    lists.filter((list) => list.some((one) => one.text === text)).length;
  const isSteady = latest.flat().every((one) => countIn(latest, one) === looksMin);
  // While a node is down or cut off, rates add nothing that is worth the wait.
  const isAway = current.some(({ kind, peers }) => kind === 'down' || (kind === 'cut' && !peers));
  if (isSteady && (!hasRates || isAway)) return current;
  // After a slow minute, a short calm may be only the pause between two bursts.
  const isStrict = question.proof === 'strict';
  const waitsLonger = !isStrict && !question.isBrief && countLastMinute(first).wasSlow;
  const extraSeconds = waitsLonger ? calmSeconds : 0;
  const seconds = (isStrict ? 2 : 1) * calmSeconds + extraSeconds;
  const start = looks.findLastIndex(({ at }) => last.at - at >= seconds);
  const period = start < 0 ? [] : looks.slice(start);
  const isEnough =
    !wasTroubled(first) || sumGrowth(period, countOperations('writes')) >= requestsMin;
  const hadBurst = (['writes', 'reads'] as const).some(
    (kind) => question.kinds.includes(kind) && isMostlyLate(looks, kind),
  );
  const isCalm = start >= 0 && isEnough && !hadBurst && select(findRates(period)).length === 0;
  if (isSteady && isCalm) return current;
  if (last.at - first.at < longestSeconds + extraSeconds || looks.length <= looksMin)
    return undefined;
  // A state that has only just begun gets the looks that confirm it.
  const isNew = current.some((one) => countIn(states, one) < looksMin);
  if (isNew && last.at - first.at < 2 * longestSeconds) return undefined;
  const rates = isStrict
    ? findLastingRates(looks)
    : findRates(looks).filter(({ level }) => level === 'wrong');
  return [
    ...latest.flat().filter((one) => isNew || countIn(states, one) >= looksMin),
    ...(hasRates ? select(rates) : []),
  ];
}

/** Why looks without symptoms are no all-clear. */
export function listGaps(looks: readonly Look[], question: Question): readonly string[] {
  const { kinds, isExcused } = question;
  const look = looks.at(-1);
  if (look === undefined || look.readings.length === 0) return ['no node returns its metrics'];
  if (kinds.every((kind) => sharedKinds.includes(kind))) return listMissingGauges(look, kinds);
  const isForbidden = look.readings.some(({ misses }) => misses.some((one) => one.status === 403));
  const lacksMajority =
    listMajority(look).length === 0 && kinds.some((one) => rateKinds.includes(one));
  const isMissed = ({ node }: { node: string }) => !isExcused({ kind: 'down', node, text: '' });
  return [
    ...look.silent.filter(isMissed).map(({ node, why }) => `${node} cannot be scraped (${why})`),
    ...listUnasked(look)
      .filter(isMissed)
      .map(({ node }) => `${node} was not asked; name it too`),
    ...(lacksMajority ? ['no node has a majority'] : []),
    ...(isForbidden ? ['your API key may not read memories'] : []),
    ...listMissingGauges(look, kinds),
    ...listPauses(looks, kinds),
  ];
}

export function chooseNextProof(before: readonly Symptom[]): Question['proof'] {
  return before.some(({ kind, alert }) => !alert && rateKinds.includes(kind)) ? 'strict' : 'normal';
}
