// HTTP client for the API of a node. Every answer is compared with the contract before a command sees it.
import { setTimeout as pause } from 'node:timers/promises';
import type { ResponseOf } from '../../cluster/contract.ts';
import { Failure } from '../cli/failure.ts';
import { waitUntil } from '../cli/wait.ts';
import { errorOf, hasResult } from './answers/contract.ts';
import { foreignOf } from './answers/foreign.ts';
import { call, type HttpResponse, NoAnswer } from './http.ts';
import { RequestFailure } from './request-failure.ts';

export { errorOf };

/** Timeout of a query; the node itself gives up after five seconds. */
const timeoutMs = 6_000;
/** Time to retry a command, since a cluster without a leader may refuse it temporarily. */
const retryForMs = 15_000;
const retryIntervalMs = 100;

type Reads = {
  readonly '/api/v1/cluster/replication/lag': ResponseOf<'getReplicationLag'>;
  readonly '/health': ResponseOf<'getHealth'>;
  readonly '/api/v1/cluster/members': ResponseOf<'getMembers'>;
  readonly '/api/v1/cluster/spaces': ResponseOf<'getSpaces'>;
  readonly '/api/v1/cluster/partition/status': ResponseOf<'getPartitionStatus'>;
  readonly '/api/v1/cluster/replication/status': ResponseOf<'getReplicationStatus'>;
  readonly '/api/v1/cluster/convergence': ResponseOf<'getConvergence'>;
  readonly '/api/v1/cluster/upgrade/status': ResponseOf<'getUpgradeStatus'>;
  readonly '/api/v1/cluster/divergence': ResponseOf<'getDivergence'>;
  readonly '/api/v1/cluster/conflicts': ResponseOf<'getConflicts'>;
  readonly '/api/v1/cluster/gossip/health': ResponseOf<'getGossipHealth'>;
  readonly [sync: `/api/v1/cluster/gossip/full-sync/${string}`]: ResponseOf<'getFullSync'>;
};

type Writes = {
  readonly '/api/v1/cluster/initialize': ResponseOf<'initialize'>;
  readonly '/api/v1/spaces': ResponseOf<'createSpace'>;
  readonly '/api/v1/cluster/finalize-upgrade': ResponseOf<'finalizeUpgrade'>;
  readonly '/api/v1/cluster/conflicts/resolve': ResponseOf<'resolveConflicts'>;
  readonly '/api/v1/cluster/gossip/full-sync': ResponseOf<'startFullSync'>;
};

/** GET request to the node with this URL. Throws a Failure for an error, and for an answer outside the contract. */
export async function get<Path extends keyof Reads>(url: string, path: Path): Promise<Reads[Path]> {
  return await getPath<Reads[Path]>(url, path);
}

/** Like `get`, for a path with parameters. The caller specifies the contract's response type. */
export async function getPath<Body>(url: string, path: string, within = timeoutMs): Promise<Body> {
  const end = performance.now() + timeoutMs;
  for (;;) {
    try {
      return JSON.parse(await getText(url, path, within)) as Body;
    } catch (error) {
      // A rate limit that is too low must not keep the operator from correcting it.
      const isLimited = error instanceof Failure && error.code === 'RATE_LIMITED';
      if (!isLimited || performance.now() >= end) throw error;
      await pause(retryIntervalMs);
    }
  }
}

/** The node's metrics that have no labels, by name. */
export async function getMetrics(url: string): Promise<ReadonlyMap<string, number>> {
  const text = await getText(url, '/metrics/prometheus');
  return new Map(
    [...text.matchAll(/^(\w+) (\S+)$/gm)].map(([, name = '', value]) => [name, Number(value)]),
  );
}

/** Like `getPath`, without parsing the body or waiting out a rate limit. `within`: timeout in milliseconds. */
export async function getText(url: string, path: string, within = timeoutMs): Promise<string> {
  const answer = await call({ url: `${url}${path}`, timeoutMs: within }).catch((error: unknown) => {
    if (!(error instanceof NoAnswer)) throw error;
    throw new RequestFailure(`GET ${url}${path}`, null, error.message, { silence: error.kind });
  });
  return accept('GET', url, path, answer);
}

/** POST request, repeated while the cluster is unavailable, so the operation must be idempotent. */
export async function post<Path extends keyof Writes>(
  url: string,
  path: Path,
  body: unknown,
): Promise<Writes[Path]> {
  return await send<Writes[Path]>(url, 'POST', path, body);
}

/** Like `post`, for any method and a path with parameters. The caller specifies the contract's response type. */
export async function send<Body>(
  url: string,
  method: 'POST' | 'DELETE',
  path: string,
  body: unknown,
): Promise<Body> {
  let answer: HttpResponse | undefined;
  let reason = '';
  let silence: NoAnswer['kind'];
  await waitUntil(
    async () => {
      answer = await call({ method, url: `${url}${path}`, body, timeoutMs }).catch(
        (error: unknown) => {
          if (!(error instanceof NoAnswer)) throw error;
          reason = error.message;
          silence = error.kind;
          return undefined;
        },
      );
      return answer !== undefined && answer.status !== 503 && answer.status !== 429;
    },
    { timeoutMs: retryForMs, intervalMs: retryIntervalMs },
  );
  const what = `${method} ${url}${path}`;
  if (answer === undefined) throw new RequestFailure(what, null, reason, { silence });
  return JSON.parse(accept(method, url, path, answer)) as Body;
}

function accept(method: string, url: string, path: string, answer: HttpResponse): string {
  const foreign = foreignOf(method, `${url}${path}`, answer);
  if (foreign !== undefined) throw foreign;
  if (hasResult(path, answer)) return answer.text;
  const error = errorOf(answer);
  throw new RequestFailure(`${method} ${url}${path}`, answer.status, `answered ${answer.status}`, {
    details: [`${error?.code}: ${error?.message}`],
    hint: error?.cognitive_guidance,
    code: error?.code,
  });
}
