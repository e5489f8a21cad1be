// HTTP client for the API of a node. Imports only types from the contract: loading its schemas would more than double
// the startup time of every command.
import type { ErrorEnvelope, ResponseOf } from '../cluster/contract.ts';
import { Failure } from './failure.ts';
import { type Answer, type Call, call, NoAnswer } from './http.ts';
import { waitUntil } from './wait.ts';

/** Timeout of a query in milliseconds; the node itself gives up after five seconds. */
const deadline = 6_000;
/** Milliseconds to retry a command, since a cluster without a leader may refuse it temporarily. */
const patience = 15_000;
const retryEvery = 100;

type Questions = {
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

type Orders = {
  readonly '/api/v1/cluster/initialize': ResponseOf<'initialize'>;
  readonly '/api/v1/spaces': ResponseOf<'createSpace'>;
  readonly '/api/v1/cluster/finalize-upgrade': ResponseOf<'finalizeUpgrade'>;
  readonly '/api/v1/cluster/conflicts/resolve': ResponseOf<'resolveConflicts'>;
  readonly '/api/v1/cluster/gossip/full-sync': ResponseOf<'startFullSync'>;
};

/** GET request to the node with this URL. Throws a Failure for any status but 2xx. */
export async function ask<Path extends keyof Questions>(
  url: string,
  path: Path,
): Promise<Questions[Path]> {
  return await askPath<Questions[Path]>(url, path);
}

/** Like `ask`, for a path with parameters. The caller specifies the contract's response type. */
export async function askPath<Body>(url: string, path: string): Promise<Body> {
  const answer = await get({ url: `${url}${path}` });
  // An unhealthy node responds with 503 and the same body as a healthy one; one that is starting, with an error.
  if (path === '/health' && answer.status === 503 && errorOf(answer) === undefined)
    return readJson(answer, `GET ${url}${path}`);
  return accept(answer, `GET ${url}${path}`);
}

/** The node's metrics that have no labels, by name. */
export async function askMetrics(url: string): Promise<ReadonlyMap<string, number>> {
  const { status, text } = await get({ url: `${url}/metrics/prometheus` });
  if (status !== 200)
    throw new Failure('could-not', `The metrics of \`${url}\` answered ${status}`);
  return new Map(
    [...text.matchAll(/^(\w+) (\S+)$/gm)].map(([, name = '', value]) => [name, Number(value)]),
  );
}

/** GET request to a server that is not a node, and so does not get the API key. */
export async function askOutside<Body>(url: string): Promise<Body> {
  return accept(await get({ url, anonymous: true }), `GET ${url}`);
}

async function get(request: Pick<Call, 'url' | 'anonymous'>): Promise<Answer> {
  return await call({ ...request, deadline }).catch((error: unknown) => {
    if (!(error instanceof NoAnswer)) throw error;
    throw new Failure('could-not', `\`GET ${request.url}\`: ${error.message}`);
  });
}

/** POST request, repeated while the cluster is unavailable, so the operation must be idempotent. */
export async function command<Path extends keyof Orders>(
  url: string,
  path: Path,
  body: unknown,
): Promise<Orders[Path]> {
  return await orderPath<Orders[Path]>(url, 'POST', path, body);
}

/** Like `command`, for any method and a path with parameters. The caller specifies the contract's response type. */
export async function orderPath<Body>(
  url: string,
  method: 'POST' | 'DELETE',
  path: string,
  body: unknown,
): Promise<Body> {
  let answer: Answer | undefined;
  let reason = '';
  await waitUntil(
    async () => {
      answer = await call({ method, url: `${url}${path}`, body, deadline }).catch(
        (error: unknown) => {
          if (!(error instanceof NoAnswer)) throw error;
          reason = error.message;
          return undefined;
        },
      );
      return answer !== undefined && answer.status !== 503;
    },
    { deadline: patience, every: retryEvery },
  );
  const what = `${method} ${url}${path}`;
  if (answer === undefined) throw new Failure('could-not', `\`${what}\`: ${reason}`);
  return accept(answer, what);
}

/** The error in an unsuccessful response, if it has the cluster's error format. */
export function errorOf(answer: Answer): ErrorEnvelope['error'] | undefined {
  try {
    return (JSON.parse(answer.text) as Partial<ErrorEnvelope>).error;
  } catch {
    return undefined;
  }
}

function accept<T>(answer: Answer, what: string): T {
  if (answer.status >= 200 && answer.status < 300) return readJson(answer, what);
  const error = errorOf(answer);
  throw new Failure('could-not', `\`${what}\` answered ${answer.status}`, {
    details: [error === undefined ? answer.text.slice(0, 200) : `${error.code}: ${error.message}`],
    hint: error?.cognitive_guidance,
    code: error?.code,
  });
}

function readJson<T>(answer: Answer, what: string): T {
  try {
    return JSON.parse(answer.text) as T;
  } catch {
    throw new Failure('could-not', `Unexpected answer to \`${what}\`, expected JSON`, {
      details: [answer.text.slice(0, 200)],
    });
  }
}
