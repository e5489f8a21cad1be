// Collects what nodes say over HTTP: each about itself, and one about the whole cluster.
import type * as z from 'zod';
import type { Answer } from '../../../client/http.ts';
import type { ClusterFacts } from '../cluster-facts.ts';
import type { ApiFacts, ApiFailure } from '../facts.ts';
import * as answers from './answers.ts';
import { askCertificate } from './certificate.ts';
import { accept, get, said } from './get.ts';
import type { Gap } from './host.ts';
import { parseJson } from './json.ts';
import { flatten, readSettings } from './settings.ts';

export type Asking = {
  readonly url: string;
  /** Milliseconds that are left. */
  readonly left: () => number;
  /** Told what could not be learned. */
  readonly miss: (gap: Gap) => void;
};

/** A client has long given up by then. */
const healthMs = 4_000;

const nothing: ApiFacts = {
  failure: null,
  health: null,
  clock: null,
  certificate: null,
  keyRefusal: null,
  members: null,
  partition: null,
  settings: null,
  configuration: null,
  metrics: {},
  syncMs: null,
  drainedSince: null,
};

export async function askNode(asking: Asking): Promise<ApiFacts> {
  const { url, left } = asking;
  const timeoutMs = Math.min(healthMs, left());
  const before = Date.now();
  const [answer, certificate] = await Promise.all([
    get({ url: `${url}/health`, timeoutMs, anonymous: true }),
    askCertificate(url, timeoutMs),
  ]);
  const health = typeof answer === 'string' ? null : parseJson(answers.health, answer.text);
  if (health === null) return { ...nothing, certificate, failure: await failureOf(answer, asking) };
  const { node_id: id, version, reasons, draining, initialized } = health;
  const time = Date.parse(health.timestamp);
  const clock = [time - Date.now(), time - before] as const;
  const [metrics, views] = await Promise.all([askMetrics(asking), askViews(asking, id, draining)]);
  return {
    ...nothing,
    ...views,
    certificate,
    clock,
    metrics,
    health: { id, version, reasons, draining, initialized },
  };
}

async function failureOf(answer: Answer | string, { url, left }: Asking): Promise<ApiFailure> {
  if (typeof answer === 'string')
    return { kind: /ENOTFOUND|EAI_AGAIN/.test(answer) ? 'unresolved' : 'silent', text: answer };
  if (answer.status === 503 && parseJson(answers.refusal, answer.text) !== null)
    return { kind: 'starting', text: said(answer) };
  // A second answer tells another server from a proxy that has only one. It is no node, so it gets no key.
  const path = '/api/v1/cluster/members';
  const other = await get({ url: `${url}${path}`, timeoutMs: left(), anonymous: true });
  const more =
    typeof other === 'string' || said(other) === said(answer) ? '' : `; ${path} ${said(other)}`;
  return { kind: 'foreign', text: `/health ${said(answer)}${more}` };
}

async function askViews(asking: Asking, id: string, draining: boolean): Promise<Partial<ApiFacts>> {
  // First and alone: a node limits the attempts with a wrong key.
  const first = await get({
    url: `${asking.url}/api/v1/cluster/members`,
    timeoutMs: asking.left(),
  });
  if (typeof first !== 'string' && (first.status === 401 || first.status === 403)) {
    asking.miss({ what: 'the view', why: 'the API key is refused' });
    return { keyRefusal: said(first) };
  }
  const members = take(asking, 'the members', accept(answers.members, first));
  const [partition, config, drain] = await Promise.all([
    ask(asking, 'the majority', '/partition/status', answers.partition),
    ask(asking, 'the settings', '/config', answers.config),
    draining
      ? ask(asking, 'the drain', `/nodes/${encodeURIComponent(id)}/drain/status`, answers.drain)
      : null,
  ]);
  const configuration = config && flatten(config.file);
  return {
    members:
      members?.members.map((member) => ({
        id: member.id,
        url: member.http_address ?? '',
        draining: member.draining ?? false,
        startedAt: Date.parse(member.started_at ?? '') || null,
      })) ?? null,
    clusterId: members?.cluster_id ?? null,
    partition: partition && {
      majority: partition.is_majority,
      forced: partition.forced,
      voters: partition.members,
    },
    configuration,
    settings: configuration && readSettings(configuration),
    drainedSince: drain?.started_at && drain.state !== 'none' ? Date.parse(drain.started_at) : null,
  };
}

async function askMetrics(asking: Asking): Promise<ApiFacts['metrics']> {
  const answer = await get({
    url: `${asking.url}/metrics`,
    timeoutMs: asking.left(),
    anonymous: true,
  });
  if (typeof answer === 'string' || answer.status !== 200) {
    asking.miss({
      what: 'the metrics',
      why: typeof answer === 'string' ? answer : said(answer),
    });
    return {};
  }
  const samples = [...answer.text.matchAll(/^(\w+) (\S+)$/gm)];
  return Object.fromEntries(samples.map(([, name, value]) => [name, Number(value)]));
}

/** The mean time of the syncs since the node was asked; null if there was none. */
export async function askSyncTime(
  asking: Asking,
  { metrics: before }: ApiFacts,
): Promise<number | null> {
  const name = 'engram_wal_sync_duration_seconds';
  if (before[`${name}_count`] === undefined) return null;
  const after = await askMetrics(asking);
  const growth = (part: string) =>
    (after[`${name}_${part}`] ?? 0) - (before[`${name}_${part}`] ?? 0);
  return growth('count') > 0 ? (growth('sum') / growth('count')) * 1_000 : null;
}

export const unknownCluster: ClusterFacts = {
  version: null,
  missingCopies: null,
  lag: [],
  differing: [],
  rebalance: null,
};

export async function askCluster(asking: Asking): Promise<ClusterFacts> {
  const [upgrade, replication, lag, convergence, rebalance] = await Promise.all([
    ask(asking, 'the version of the cluster', '/upgrade/status', answers.upgrade),
    ask(asking, 'the copies', '/replication/status', answers.replication),
    ask(asking, 'the lag', '/replication/lag', answers.lag),
    ask(asking, 'the content of the copies', '/convergence', answers.convergence),
    ask(asking, 'the moves', '/rebalance/status', answers.rebalance),
  ]);
  const differing = (convergence?.per_space ?? []).filter(({ roots, sequences }) =>
    Object.keys(roots).some((a) =>
      Object.keys(roots).some((b) => sequences[a] === sequences[b] && roots[a] !== roots[b]),
    ),
  );
  return {
    version: upgrade?.cluster_version ?? null,
    missingCopies:
      replication?.missing.map(({ space_id, node_id, reason }) => ({
        space: space_id,
        node: node_id,
        reason,
      })) ?? null,
    lag: (lag ?? []).map((one) => ({
      space: one.space_id,
      node: one.replica_node,
      seconds: one.lag_seconds,
    })),
    differing: differing.map(({ space }) => space),
    rebalance: rebalance && {
      state: rebalance.state,
      finishedAt: Date.parse(rebalance.finished_at ?? '') || null,
      moves: rebalance.moves
        .filter(({ state }) => state !== 'done')
        .map((move) => ({ space: move.space_id, from: move.source_node, to: move.target_node })),
    },
  };
}

async function ask<Schema extends z.ZodType<object>>(
  asking: Asking,
  what: string,
  path: string,
  schema: Schema,
) {
  const answer = await get({
    url: `${asking.url}/api/v1/cluster${path}`,
    timeoutMs: asking.left(),
  });
  return take(asking, what, accept(schema, answer));
}

function take<Body extends object>(
  { miss }: Asking,
  what: string,
  body: Body | string,
): Body | null {
  if (typeof body !== 'string') return body;
  miss({ what, why: body });
  return null;
}
