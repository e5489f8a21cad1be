// Leads from the use of the API: the orders of operators, the clients that are refused, and the terms of their keys.
// The functions are pure.
import { isDueAgain, type Lead, strengths } from '../../../../host/index.ts';
import { sumMetric } from '../../../checks/condition/metrics.ts';
import type { Access, AuditedRequest, KeyTerms } from '../collect/access.ts';
import type { Facts } from '../facts.ts';
import { formatTime } from '../findings/disks.ts';
import { type Finding, finding, list } from '../findings/finding.ts';
import { isDrained } from '../findings/situation.ts';
import type { Surroundings } from '../inspect.ts';
import { createLead } from './lead.ts';

const minuteMs = 60_000;
const dayMs = 86_400_000;

export function listAccessLeads(
  facts: Facts,
  { access = [], sample }: Surroundings,
): readonly Lead[] {
  const requests = listRequests(access);
  const keys = new Map(access.flatMap((one) => one.keys).map((key) => [JSON.stringify(key), key]));
  const isAnyLimited = sample.readings.some(
    ({ metrics }) => sumMetric(metrics, 'engram_rate_limited_requests_total', { limit: 'key' }) > 0,
  );
  const clients = sample.readings.flatMap(({ recent }) => recent?.clients ?? []);
  const isLimited = ({ name }: KeyTerms) =>
    isAnyLimited && clients.some((one) => one.name === name);
  return [
    ...listSteadyRefusals(requests, facts.at).map((one) => describeRefusal(one, facts.at)),
    ...[...keys.values()].flatMap((key) => describeKey(key, isLimited(key), facts.at)),
    ...findOrders(requests, facts),
  ];
}

/** These are part of a cluster's ordinary life. */
const routineOrder = /\/(initialize|snapshot|full-sync|undrain)$/;
const ordersMax = 5;

/** No host shows what was changed through the API, or by whom. */
function findOrders(requests: readonly AuditedRequest[], facts: Facts): readonly Lead[] {
  const now = facts.at;
  // Every planned restart begins with a drain.
  const endedDrains = facts.nodes
    .filter((node) => !isDrained(node, facts))
    .map(({ id }) => `POST /api/v1/cluster/nodes/${id}/drain`);
  const orders = requests
    .filter(({ isOrder, status }) => isOrder && status < 400)
    .filter(({ operation }) => !routineOrder.test(operation) && !endedDrains.includes(operation));
  // The same order is often sent to every node, or repeated by a job.
  const lines = [
    ...Map.groupBy(orders, ({ operation, principal }) => `${operation} ${principal}`).values(),
  ]
    .slice(0, ordersMax)
    .flatMap((same) => same.slice(0, 1).map((last) => describeOrder(last, same.length, now)));
  const [text, ...details] = lines;
  const [newest] = orders;
  if (text === undefined || newest === undefined) return [];
  const strength = now - newest.at < dayMs ? strengths.possible : strengths.faint;
  return [createLead('Ordered', newest.operation, text, strength, details)];
}

function describeOrder(last: AuditedRequest, count: number, now: number): string {
  const times = count === 1 ? '' : ` (${count} times)`;
  return `${formatTime(last.at, now)}${times} ${last.operation}, with the key ${last.principal} from ${last.address}`;
}

/** Fewer refusals than this in a minute may be somebody's typing error. */
const steadyRefusals = 3;

type Refusals = {
  readonly last: AuditedRequest;
  /** In Unix seconds, oldest first. */
  readonly times: readonly number[];
};

/** Returns the refusals of each client that keeps getting them. No metric counts these, because the node is not at fault. */
function listSteadyRefusals(requests: readonly AuditedRequest[], now: number): readonly Refusals[] {
  const refused = requests.filter(
    ({ at, status }) => status >= 400 && status < 500 && status !== 404 && now - at < minuteMs,
  );
  return [...Map.groupBy(refused, nameRefusal).values()].flatMap((same) => {
    const [last] = same;
    if (last === undefined || same.length < steadyRefusals) return [];
    return [{ last, times: same.map(({ at }) => at / 1_000).reverse() }];
  });
}

function nameRefusal({ status, principal, address }: AuditedRequest): string {
  return `${status} ${principal} ${address}`;
}

function describeRefusal({ last, times }: Refusals, now: number): Lead {
  const { at, status, principal, address, operation, reason } = last;
  // A node cannot tell the address of a client that has hung up before its request was read.
  const place = address || 'an unknown address';
  const text = `${formatTime(at, now)} (${times.length} times) ${principal} from ${place} got ${status} for ${operation}: ${reason}`;
  const lead = createLead('Refused', `the client at ${place}`, text, strengths.tied);
  return { ...lead, identity: nameRefusal(last) };
}

/**
 * Returns the last refusal of each client that was given a key, and is due to be refused again because of its rights
 * or of the cluster's state. Malformed requests are ordinary noise, and keys that are unknown or revoked are meant to be
 * refused.
 */
export function listDenials(
  { at: now }: Facts,
  { access = [] }: Surroundings,
): readonly AuditedRequest[] {
  const hasExpiredKey = access.some(({ keys }) =>
    keys.some(({ isRevoked, expiresAt }) => !isRevoked && (expiresAt ?? Infinity) <= now),
  );
  return listSteadyRefusals(listRequests(access), now)
    .filter(({ times }) => isDueAgain(times, now / 1_000))
    .map(({ last }) => last)
    .filter(
      ({ status, isOrder }) =>
        status === 403 || (status === 401 && hasExpiredKey) || (status === 409 && !isOrder),
    );
}

export function reportDenials(denials: readonly AuditedRequest[]): readonly Finding[] {
  if (denials.length === 0) return [];
  const clients = list(denials.map(({ address }) => address));
  return [
    finding('cause-unknown', 'warning', null, {
      evidence: [`The nodes work, but they keep refusing the client at ${clients}`],
      command: denials.some(({ status }) => status !== 409)
        ? 'engram-ops key list'
        : 'engram-ops traffic',
    }),
  ];
}

function listRequests(access: readonly Access[]): readonly AuditedRequest[] {
  return access.flatMap(({ requests }) => requests).toSorted((a, b) => b.at - a.at);
}

function describeKey(key: KeyTerms, isLimited: boolean, now: number): readonly Lead[] {
  const { name, isRevoked, expiresAt, perSecond } = key;
  const object = `the key ${name}`;
  if (expiresAt !== null && expiresAt <= now) {
    const text = `${formatTime(expiresAt, now)} The key ${name} ${isRevoked ? 'was revoked' : 'has expired'}`;
    if (now - expiresAt < dayMs) return [createLead('Key', object, text, strengths.possible)];
    return isRevoked ? [] : [createLead('Key', object, text, strengths.faint)];
  }
  if (perSecond === null || !isLimited) return [];
  const text = `The key ${name} may make ${perSecond} requests a second, and requests have been refused for the limit of a key`;
  return [createLead('Key', object, text, strengths.tied)];
}
