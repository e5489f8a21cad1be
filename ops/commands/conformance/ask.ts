// Asks one server for every operation of the contract.
import { type Endpoint, type EndpointName, endpoints } from '../../../cluster/contract.ts';
import { Failure } from '../../cli/failure.ts';
import { showProgress } from '../../cli/progress.ts';
import { jsonOf } from '../../client/answers/contract.ts';
import { type Call, call, type HttpResponse, NoAnswer } from '../../client/http.ts';
import type { Target } from '../../client/targets.ts';
import { type ConformanceFinding, judgeResult, judgeRoute, judgeSilentRoute } from './finding.ts';
import { ownName, type Results, type Trial, trialOf, trialOrder } from './trials.ts';

/** A node gives up after five seconds. */
const timeoutMs = 6_000;

export type Asked = {
  readonly operations: ReadonlyMap<EndpointName, ConformanceFinding>;
  /** In the text format of Prometheus; undefined if no path returned it. */
  readonly metrics: string | undefined;
};

/** The first target that speaks HTTP, whatever it says. */
export async function firstServer(targets: readonly Target[]): Promise<Target> {
  const details: string[] = [];
  for (const target of targets) {
    const answer = await send({ url: `${target.url}/health` });
    if (typeof answer !== 'string') return target;
    details.push(`${target.url}: ${answer}`);
  }
  throw new Failure('could-not', 'No server answers', {
    details,
    hint: 'name a running one with --nodes, as host, host:port or URL',
  });
}

export async function askServer(url: string, mayWrite: boolean): Promise<Asked> {
  const operations = new Map<EndpointName, ConformanceFinding>();
  const results: Results = {};
  const silent = new Map<EndpointName, HttpResponse>();
  let namesMethods = false;
  for (const name of trialOrder()) {
    const endpoint: Endpoint = endpoints[name];
    showProgress(`${endpoint.method} ${endpoint.path}`);
    const trial = trialOf(name, results, mayWrite);
    const tried = trial && (await tryOut(url, endpoint, trial));
    if (tried?.finding?.state === 'ok') results[name] = tried.result;
    const found = tried?.finding ?? (await askRoute(url, endpoint));
    if ('state' in found) {
      operations.set(name, found);
      continue;
    }
    const named = judgeRoute(endpoint, found);
    namesMethods ||= named !== undefined;
    if (named === undefined) silent.set(name, found);
    else operations.set(name, named);
  }
  for (const [name, answer] of silent)
    operations.set(name, judgeSilentRoute(endpoints[name], answer, namesMethods));
  showProgress('');
  const metrics = results.getMetrics ?? results.getMetricsUpstream;
  return { operations, metrics: typeof metrics === 'string' ? metrics : undefined };
}

async function tryOut(url: string, endpoint: Endpoint, { path, body }: Trial) {
  const answer = await send({ method: endpoint.method, url: `${url}${path}`, body });
  if (typeof answer === 'string') return { finding: unknown(answer), result: undefined };
  const result = endpoint.response === null ? answer.text : jsonOf(answer.text);
  return { finding: judgeResult(endpoint, answer), result };
}

/** Uses only methods that HTTP defines as safe. A server names the methods of a path in `Allow`. */
async function askRoute(
  url: string,
  { path }: Endpoint,
): Promise<HttpResponse | ConformanceFinding> {
  const address = `${url}${path.replace(':id', ownName)}`;
  const options = await send({ method: 'OPTIONS', url: address });
  if (typeof options !== 'string' && options.headers?.allow !== undefined) return options;
  // A layer for browsers may answer every OPTIONS itself.
  const got = await send({ url: address });
  return typeof got === 'string' ? unknown(got) : got;
}

function unknown(detail: string): ConformanceFinding {
  return { state: 'unknown', detail };
}

/** The answer, or why there is none. */
async function send(request: Omit<Call, 'timeoutMs'>): Promise<HttpResponse | string> {
  return await call({ ...request, timeoutMs }).catch((error: unknown) => {
    if (error instanceof NoAnswer) return error.message;
    throw error;
  });
}
