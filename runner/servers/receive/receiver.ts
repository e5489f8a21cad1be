// The HTTP side of the receiver. It answers before any step runs, so Alertmanager never waits for a diagnosis.
import { createHash, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { HostTrouble, isUserError, UserError } from '../../errors.ts';
import type { Project } from '../../incident/diagnose/project.ts';
import { isolateChangesStep } from '../../incident/diagnose/what-changed.ts';
import { parseNotification } from '../../project/alerts/alert-labels.ts';
import { Dispatcher } from './dispatcher.ts';
import { Inbox } from './inbox.ts';
import { createMetrics, type Metrics } from './metrics.ts';
import { Outbox, type OutboxSettings } from './outbox.ts';

interface Settings extends OutboxSettings {
  readonly host: string;
  readonly port: number;
  readonly token: string;
}

interface Parts extends Settings {
  readonly metrics: Metrics;
  readonly outbox: Outbox;
  readonly dispatcher: Dispatcher;
}

type Answer = readonly [status: number, text: string];

const mostBytes = 4 * 1024 * 1024;

export async function startReceiver(project: Project, settings: Settings) {
  const { host, port, log } = settings;
  isolateChangesStep(project);
  const metrics = createMetrics();
  const outbox = new Outbox(settings, metrics);
  const dispatcher = new Dispatcher(
    {
      project,
      metrics,
      log,
      post: (message) => outbox.add(message),
    },
    new Inbox(settings.folder, log),
  );
  const parts = { ...settings, metrics, outbox, dispatcher };
  const server = createServer(
    { requestTimeout: 10_000, connectionsCheckingInterval: 2_000 },
    async (request, response) => {
      const [status, text] = await answerRequest(request, parts).catch((error): Answer => {
        log('error', `${error}`);
        return [500, 'The request failed; see the log'];
      });
      response.writeHead(status, {
        'content-type': metrics.registry.contentType,
        ...(status === 401 && { 'www-authenticate': 'Bearer' }),
      });
      response.end(`${text.trimEnd()}\n`);
    },
  );
  await once(server.listen(port, host), 'listening').catch((error) => {
    throw new HostTrouble('Cannot listen there, so choose another `--listen`', error);
  });
  outbox.resume();
  dispatcher.resume();
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${(server.address() as AddressInfo).port}/alerts`,
    async close(): Promise<void> {
      server.close();
      server.closeAllConnections();
      await dispatcher.close();
      await outbox.close();
    },
  };
}

async function answerRequest(request: IncomingMessage, parts: Parts): Promise<Answer> {
  const path = request.url?.replace(/\/?(?:\?.*)?$/, '') ?? '';
  const isRead = request.method === 'GET' || request.method === 'HEAD';
  if (isRead && path === '/healthz') return [200, 'ok'];
  if (isRead && path === '/metrics') {
    parts.outbox.measure();
    return [200, await parts.metrics.registry.metrics()];
  }
  if (path !== '/alerts' && path !== '')
    return [404, 'Expected POST /alerts, GET /healthz or GET /metrics'];
  return request.method === 'POST'
    ? await takeNotification(request, parts)
    : [405, 'Expected POST'];
}

/** Alertmanager retries only 5xx, so only what a retry can mend gets such an answer. */
async function takeNotification(
  request: IncomingMessage,
  { token, metrics, log, dispatcher }: Parts,
): Promise<Answer> {
  const refuse = (
    result: Parameters<Metrics['countNotification']>[0],
    ...answer: Answer
  ): Answer => {
    metrics.countNotification(result);
    log('refused', `${answer[0]} ${result}, from ${request.socket.remoteAddress}`);
    return answer;
  };
  // Any web page could make a browser on this host post to loopback.
  if (request.headers.origin !== undefined)
    return refuse('unauthorized', 403, 'Browsers may not post alerts');
  if (!hasToken(request, token))
    return refuse(
      'unauthorized',
      401,
      'Expected `Authorization: Bearer` with the token whose file the receiver logs at its start',
    );
  const body = await readBody(request);
  if (body === undefined)
    return refuse('too_large', 413, 'The body is over 4 MiB: set `max_alerts` in Alertmanager');
  try {
    const notification = parseNotification(body, 'the body');
    if (!notification.alerts.some(({ labels }) => labels['alertname']))
      throw new UserError('Expected alerts with the label `alertname`');
    if (!dispatcher.accept(notification))
      return refuse('unsaved', 503, 'The alerts are being diagnosed, but could not be saved');
  } catch (error) {
    if (isUserError(error)) return refuse('invalid', 400, error.message);
    throw error;
  }
  metrics.countNotification('accepted');
  return [202, 'accepted'];
}

function hasToken({ headers }: IncomingMessage, token: string): boolean {
  const hash = (text = '') => createHash('sha256').update(text).digest();
  return timingSafeEqual(
    hash(/^bearer +(.*)/i.exec(headers.authorization ?? '')?.[1]),
    hash(token),
  );
}

/** Undefined as soon as it is known to be too large. The rest is discarded, so that the sender can read the answer. */
function readBody(request: IncomingMessage): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    if (Number(request.headers['content-length']) > mostBytes) return resolve(undefined);
    const chunks: Buffer[] = [];
    let size = 0;
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > mostBytes) resolve(undefined);
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(Buffer.concat(chunks))).on('error', reject);
  });
}
