// A calm watch after a bad minute may be only the pause between two bursts. It ends the trouble only if requests like
// those that were slow, or that failed, have been seen to succeed in time. The functions are pure.
import { groupBy } from '../../../host/index.ts';
import type { Look, Reading } from './look.ts';
import { sumUp } from './metrics.ts';
import { countLastMinute, countOperations, objectives, sumGrowth } from './rates.ts';
import { type Kind, limits, toWord } from './symptom.ts';

/** Fewer good requests do not outweigh a bad minute. */
export const requestsMin = 10;

/** Returns why the looks do not show that the last minute's trouble is over. Each reason lapses with that minute. */
export function listPauses(looks: readonly Look[], kinds: readonly Kind[]): readonly string[] {
  const last = looks.at(-1);
  if (last === undefined) return [];
  const { late, failed, all } = countLastMinute(last);
  const timed = (['writes', 'reads'] as const).filter((kind) => kinds.includes(kind));
  const wasLate = timed.length > 0 && isOverObjective(late, all);
  const unseen = wasLate ? [...listUnseenKinds(looks, timed), ...listUnseenClients(looks)] : [];
  if (unseen.length > 0)
    return [
      `${late} requests of the last minute were slow, and too few ${unseen.join(' or ')} have been fast since`,
    ];
  const hasFailed = kinds.includes('errors') && isOverObjective(failed, all);
  return hasFailed && sumGrowth(looks, countOperations('writes')) < requestsMin
    ? [`${failed} requests of the last minute failed, and too few writes have been seen since`]
    : [];
}

function isOverObjective(bad: number, all: number): boolean {
  return bad >= limits.latePerMinute && bad > (1 - limits.quantile) * all;
}

/** The count of the last minute does not say which kind was slow, so every kind that has ever been slow is suspected. */
function listUnseenKinds(
  looks: readonly Look[],
  kinds: readonly (keyof typeof objectives)[],
): readonly string[] {
  const readings = looks.at(-1)?.readings ?? [];
  return kinds.filter((kind) => {
    const countLate = countOperations(kind, objectives[kind].seconds);
    if (sumUp(readings.map(({ metrics }) => countLate(metrics))) < limits.latePerMinute)
      return false;
    const late = sumGrowth(looks, countLate);
    const fast = sumGrowth(looks, countOperations(kind)) - late;
    return fast < Math.max(requestsMin, late);
  });
}

type Usage = { readonly requests: number; readonly ms: number };
type Client = NonNullable<Reading['recent']>['clients'][number];

const identify = ({ key_id, address }: Client): string => key_id ?? address;
const listClients = ({ readings }: Look) => readings.flatMap(({ recent }) => recent?.clients ?? []);
const isSlow = ({ requests, ms }: Usage): boolean => ms > 1_000 * limits.read * requests;

/** The fast requests of other clients say nothing about a job that sends expensive ones from time to time. */
function listUnseenClients(looks: readonly Look[]): readonly string[] {
  const clients = groupBy(looks.slice(-1).flatMap(listClients), identify);
  return [...clients].flatMap(([id, rows]) => {
    const minute = sumUsage(rows);
    if (minute.requests < limits.latePerMinute || !isSlow(minute)) return [];
    const watched = measureGrowth(looks, id);
    if (watched.requests >= requestsMin && !isSlow(watched)) return [];
    const [{ key_id, name, address }] = rows;
    return `requests of ${key_id === null ? toWord(address) : `the key ${toWord(name)}`}`;
  });
}

function sumUsage(rows: readonly Client[]): Usage {
  return {
    requests: sumUp(rows.map(({ requests }) => requests)),
    ms: sumUp(rows.map(({ duration_ms }) => duration_ms)),
  };
}

/** A step in which a count has shrunk is left out, because old requests have left the minute in it. */
function measureGrowth(looks: readonly Look[], id: string): Usage {
  const counts = looks.map((look) =>
    sumUsage(listClients(look).filter((client) => identify(client) === id)),
  );
  const steps = counts
    .slice(1)
    .map(({ requests, ms }, at) => ({
      requests: requests - (counts[at]?.requests ?? 0),
      ms: ms - (counts[at]?.ms ?? 0),
    }))
    .filter(({ requests, ms }) => requests >= 0 && ms >= 0);
  return {
    requests: sumUp(steps.map(({ requests }) => requests)),
    ms: sumUp(steps.map(({ ms }) => ms)),
  };
}
