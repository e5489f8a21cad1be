// One attempt to post a message. The URL is a secret, so no result contains it.
import { type Agent, request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { unescape as decode } from 'node:querystring';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';

export interface Webhook {
  readonly url: URL;
  /** Absent: the connection is direct. */
  readonly proxy?: URL | undefined;
}

export interface PostFailure {
  readonly reason: string;
  /** The same request would be refused again. */
  readonly isFinal: boolean;
  /** From `Retry-After`, or 0. */
  readonly waitMs: number;
}

const limitMs = 10_000;
/** A chat says why it refuses at the start of its answer. */
const reasonCharacters = 200;

export async function postMessage(
  webhook: Webhook,
  body: object,
): Promise<PostFailure | undefined> {
  const way = webhook.proxy ? ` (through the proxy ${webhook.proxy.host})` : '';
  try {
    const response = await send(webhook, JSON.stringify(body));
    const { statusCode: status = 0, headers } = response;
    if (status >= 200 && status < 300) {
      response.destroy();
      return undefined;
    }
    const answer = hideAddress(await readStart(response), webhook.url);
    const after = headers['retry-after'] ?? '';
    const waitMs = /^[\d.]+$/.test(after) ? Number(after) * 1_000 : Date.parse(after) - Date.now();
    return {
      reason: `HTTP ${status}${answer && `: ${answer}`}${way}`,
      isFinal: status < 500 && status !== 408 && status !== 429,
      waitMs: waitMs || 0,
    };
  } catch (error) {
    const { name, code } = error as NodeJS.ErrnoException;
    const reason = name === 'AbortError' ? 'TimeoutError' : (code ?? name);
    return { reason: reason + way, isFinal: false, waitMs: 0 };
  }
}

/** It follows no redirect, because one to a login page would look like success. */
function send({ url, proxy }: Webhook, json: string): Promise<IncomingMessage> {
  const { protocol, origin, pathname, search, username, password } = url;
  const login = Buffer.from(decode(`${username}:${password}`)).toString('base64');
  const isSecure = protocol === 'https:';
  const signal = AbortSignal.timeout(limitMs);
  // Node's own agents would ignore the signal while a proxy is silent, and drop the answer of one that refuses.
  let agent: Agent | false = false;
  if (proxy)
    agent = isSecure
      ? new HttpsProxyAgent(proxy, { signal })
      : new HttpProxyAgent(proxy, { signal });
  const headers = {
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(json),
    'user-agent': 'runbook-receiver',
    ...((username || password) && { authorization: `Basic ${login}` }),
  };
  return new Promise((resolve, reject) => {
    const request = isSecure ? httpsRequest : httpRequest;
    request(origin + pathname + search, { method: 'POST', headers, agent, signal }, resolve)
      .on('error', reject)
      .end(json);
  });
}

async function readStart(response: IncomingMessage): Promise<string> {
  let text = '';
  try {
    for await (const chunk of response.setEncoding('utf8')) {
      text += chunk;
      if (text.length > 4 * reasonCharacters) break;
    }
  } catch {
    // The status is known, and says enough if the rest of the answer is cut off.
  }
  return text;
}

/** An error page may repeat the path that was asked for. */
function hideAddress(answer: string, { pathname, searchParams }: URL): string {
  const parts = [...pathname.split('/'), ...searchParams.values()].filter(
    ({ length }) => length >= 8,
  );
  const hidden = parts.reduce((text, part) => text.replaceAll(part, '…'), answer);
  return hidden.replaceAll(/\s+/g, ' ').trim().slice(0, reasonCharacters);
}
