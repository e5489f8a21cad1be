// `api METHOD PATH`: like `curl`, with address, key and certificate filled in.

import { readFileSync } from 'node:fs';
import { decodeUtf8 } from '../../../cluster/contract/functions.ts';
import { Failure } from '../../cli/failure.ts';
import { print } from '../../cli/output.ts';
import { waitUntil } from '../../cli/wait.ts';
import { foreignOf } from '../../client/answers/foreign.ts';
import { type ConnectOptions, namesRealCluster } from '../../client/connection.ts';
import { listedAddress } from '../../client/hosts-file.ts';
import { type Call, call, type HttpResponse, isKnownAddress, NoAnswer } from '../../client/http.ts';
import { errorOf } from '../../client/node-api.ts';
import { membersOf, type Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';

export type ApiOptions = ConnectOptions & {
  readonly node?: string;
  readonly body?: string;
  readonly space?: string;
  readonly retry?: boolean;
  readonly status?: boolean;
};

/** A node gives up on most requests after five seconds; during a snapshot all requests wait. */
const timeoutsMs = { GET: 15_000, POST: 60_000, DELETE: 60_000 } as const;
/** Time to wait for the liveness check of a node. */
const aliveMs = 2_000;
/** Polling for `--retry`, in milliseconds. */
const retryPolling = { timeoutMs: 60_000, intervalMs: 500 } as const;

export async function callApi(
  method: 'GET' | 'POST' | 'DELETE',
  path: string,
  options: ApiOptions,
): Promise<number> {
  const request = {
    method,
    timeoutMs: timeoutsMs[method],
    ...(options.body === undefined ? {} : { body: readBody(options.body) }),
    ...(options.space === undefined ? {} : { headers: { 'x-memory-space': options.space } }),
  };
  if (options.node === undefined) return await send(request, path, options);
  const nodes = options.node.split(',');
  if (nodes.length > 1 && nodes.includes(''))
    throw new Failure(
      'usage',
      `Unexpected --node \`${options.node}\`, expected such as \`node-1,node-2\``,
    );
  for (const node of nodes) {
    const code = await send(request, path, { ...options, node });
    if (code !== 0) return code;
  }
  return 0;
}

async function send(
  request: Omit<Call, 'url'>,
  path: string,
  options: ApiOptions,
): Promise<number> {
  const { method } = request;
  const isReal = namesRealCluster(options);
  // In a test cluster the address of a host is known even if no node runs on it.
  const asked =
    isReal || options.node === undefined ? options : { ...options, nodes: options.node };
  const connection = await connect(asked);
  const targets = await connection.targets('named');
  const { node } = options;
  const nodes = node !== undefined && isReal ? [await named(node, targets)] : targets;
  const ask = async (): Promise<HttpResponse> =>
    await firstAnswer(await aliveFirst(nodes), fullPath(path), request);
  if (options.status) return await sayStatus(ask);
  const answer = options.retry ? await askAgain(ask, `${method} ${path}`) : await ask();
  return say(answer, `${method} ${path}`);
}

/** The node's address according to the cluster. Falls back to its name if the cluster does not know it. */
async function named(id: string, targets: readonly Target[]): Promise<Target> {
  const known = targets.find(({ node, url }) => node === id || new URL(url).hostname === id);
  if (known !== undefined) return known;
  const members = await membersOf(targets).catch(() => []);
  const member = members.find((candidate) => candidate.id === id);
  if (member !== undefined && isKnownAddress(member.url)) return { node: id, url: member.url };
  const url = new URL(targets[0]?.url ?? 'http://localhost');
  const host = listedAddress(id) ?? id;
  url.hostname = host;
  if (url.hostname === host) return { node: id, url: url.origin };
  throw new Failure('usage', `Unexpected --node \`${id}\`, expected the name of a node`, {
    hint: 'such as `node-1`; `engram-ops health` shows the names',
  });
}

/** Drops unreachable nodes at the start of the list: waiting for them would use up the whole timeout. */
async function aliveFirst(targets: readonly Target[]): Promise<readonly Target[]> {
  if (targets.length < 2) return targets;
  const isAlive = ({ url }: Target): Promise<boolean> =>
    call({ url: `${url}/health/alive`, timeoutMs: aliveMs }).then(
      () => true,
      () => false,
    );
  // Usually the first node is alive. Only if it is not, the others are checked in parallel.
  const [first, ...others] = targets;
  if (first !== undefined && (await isAlive(first))) return targets;
  const checks = others.map(isAlive);
  for (const [index, check] of checks.entries()) if (await check) return others.slice(index);
  return targets;
}

/** Repeats the request while the cluster refuses it for now, and says why at the first refusal. */
async function askAgain(ask: () => Promise<HttpResponse>, what: string): Promise<HttpResponse> {
  let answer = await ask();
  if (!isRefusedForNow(answer)) return answer;
  const reason = errorOf(answer)?.message ?? '';
  process.stderr.write(
    `engram-ops: \`${what}\` answered ${answer.status}, trying again for ${retryPolling.timeoutMs / 1_000} s: ${reason}\n`,
  );
  await waitUntil(async () => {
    answer = await ask();
    return !isRefusedForNow(answer);
  }, retryPolling);
  return answer;
}

function isRefusedForNow({ status, headers }: HttpResponse): boolean {
  if (status === 409) return headers?.['retry-after'] !== undefined;
  return status === 503 || status === 408;
}

async function sayStatus(ask: () => Promise<HttpResponse>): Promise<number> {
  try {
    print(String((await ask()).status));
  } catch (error) {
    if (!(error instanceof Failure) || error.kind !== 'could-not') throw error;
    print('none');
  }
  return 0;
}

/** Falls through to the next node only for GET: any other request may already have been executed. */
async function firstAnswer(
  nodes: readonly Target[],
  path: string,
  request: Omit<Call, 'url'>,
): Promise<HttpResponse> {
  const reasons: string[] = [];
  for (const { node, url } of nodes) {
    try {
      const answer = await call({ ...request, url: `${url}${path}` });
      // The answer is printed as it is. One outside the contract also gets a note at the end.
      foreignOf(request.method ?? 'GET', `${url}${path}`, answer);
      return answer;
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      reasons.push(`${node}: ${error.message}`);
      if (error.maySent && request.method !== 'GET') break;
    }
  }
  throw new Failure('could-not', `No answer to \`${request.method} ${path}\``, {
    details: reasons,
  });
}

function say(answer: HttpResponse, what: string): number {
  if (answer.text !== '') process.stdout.write(`${answer.text.replace(/\n$/, '')}\n`);
  if (answer.status >= 200 && answer.status < 300) return 0;
  const error = errorOf(answer);
  const detail = error === undefined ? '' : `: ${error.code}: ${error.message}`;
  process.stderr.write(`engram-ops: \`${what}\` answered ${answer.status}${detail}\n`);
  if (error?.cognitive_guidance !== undefined)
    process.stderr.write(`hint: ${error.cognitive_guidance}\n`);
  return 1;
}

export function fullPath(path: string): string {
  const absolute = path.startsWith('/') ? path : `/${path}`;
  // This endpoint has no `/api/v1` prefix.
  if (/^\/cluster\/health(?:\?|$)/.test(absolute)) return absolute;
  return /^\/(?:api|health|metrics)(?:[/?]|$)/.test(absolute) ? absolute : `/api/v1${absolute}`;
}

function readBody(given: string): unknown {
  const isFile = given === '-' || given.startsWith('@');
  const file = given === '-' ? 0 : given.slice(1);
  try {
    return JSON.parse(isFile ? decodeUtf8(readFileSync(file)) : given);
  } catch (error) {
    throw new Failure('usage', `Unexpected --body, expected JSON: ${(error as Error).message}`, {
      hint: `write it as \`--body '{"id": "notes"}'\`, or \`--body @FILE\``,
    });
  }
}
