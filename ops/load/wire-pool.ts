// Sends single writes over wires, with as many connections as there are requests in flight. A writer that runs out of
// processor time falls behind, and then sends in bursts far above its rate.
import { credentials } from '../client/credentials.ts';
import { type Call, type HttpResponse, NoAnswer, sendRequest } from '../client/http.ts';
import { isAnswer, unreadable, Wire } from './wire.ts';

type Pool = { readonly key: string; readonly path: string; readonly idle: Wire[] };

/** By URL and API key. A wire reads only plain responses, so Node's client is used until the server has sent one. */
const pools = new Map<string, Pool>();

/** Resolves and rejects as `sendRequest` does, but an answer may lack its headers. */
export async function sendOverWires(request: Call): Promise<HttpResponse> {
  if (request.method !== 'POST') return await sendRequest(request);
  const key = `${request.url} ${credentials()['authorization']}`;
  const pool = pools.get(key);
  if (pool !== undefined) return await post(pool, request);
  const answer = await sendRequest(request);
  if (isPlain(answer) && !pools.has(key)) {
    const { pathname, search } = new URL(request.url);
    pools.set(key, { key, path: pathname + search, idle: [] });
  }
  return answer;
}

function isPlain({ status, headers = {} }: HttpResponse): boolean {
  return status < 300 && 'content-length' in headers && headers.connection === 'keep-alive';
}

function post(
  { key, path, idle }: Pool,
  { url, body, timeoutMs, signal }: Call,
): Promise<HttpResponse> {
  const wire = idle.pop() ?? new Wire(url);
  const giveUp = (): void => wire.close();
  const timer = setTimeout(giveUp, timeoutMs);
  signal?.addEventListener('abort', giveUp);
  return new Promise((resolve, reject) => {
    wire.send({ method: 'POST', path, body: JSON.stringify(body) }, (result) => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', giveUp);
      if (isAnswer(result)) {
        wire.unref();
        idle.push(wire);
        resolve({ status: result.status, text: result.body });
        return;
      }
      if (result.reason === unreadable) pools.delete(key);
      reject(new NoAnswer(result.reason, result.sent));
    });
  });
}
