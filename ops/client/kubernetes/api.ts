// The Kubernetes API, from inside a pod and within its namespace. The image has no kubectl, and the official client is
// too large for a bundle that has to load quickly.
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { Failure } from '../../cli/failure.ts';
import type { ProcessResult } from '../../cli/run-program.ts';

const account = '/var/run/secrets/kubernetes.io/serviceaccount';
const hint = 'compare the pod and its role with deployments/kubernetes/operator';
const requestMs = 20_000;

function locate(group: string, path: string) {
  const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port } = process.env;
  try {
    // Read for each request, because the kubelet renews the token.
    const [namespace, token] = ['namespace', 'token'].map((name) =>
      readFileSync(`${account}/${name}`, 'utf8'),
    );
    const server = `${host.includes(':') ? `[${host}]` : host}:${port}`;
    return {
      url: `https://${server}/${group}/namespaces/${namespace}/${path}`,
      headers: { authorization: `Bearer ${token}` },
    };
  } catch {
    throw new Failure(
      'usage',
      'ENGRAM_STATEFULSET is set, but this is not a pod with a service account',
      {
        hint: 'on your own machine, set ENGRAM_OPS_POD instead',
      },
    );
  }
}

const status = z.object({
  status: z.string(),
  message: z.string().default(''),
  reason: z.string().optional(),
  details: z
    .object({
      causes: z.array(z.object({ reason: z.string().optional(), message: z.string() })).optional(),
    })
    .optional(),
});

function parse<Shape>(schema: z.ZodType<Shape>, text: string): Shape | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** `group`: such as `api/v1`. Returns the body. */
export async function request(
  method: 'GET' | 'PATCH' | 'DELETE',
  group: string,
  path: string,
  patch?: object,
): Promise<string> {
  const { url, headers } = locate(group, path);
  const failure = (why: string, code?: string) =>
    new Failure('could-not', `Kubernetes did not ${method} ${path}: ${why}`, { hint, code });
  const { ok, text } = await fetch(url, {
    method,
    headers: { ...headers, ...(patch && { 'content-type': 'application/merge-patch+json' }) },
    ...(patch && { body: JSON.stringify(patch) }),
    signal: AbortSignal.timeout(requestMs),
  })
    .then(async (answer) => ({ ok: answer.ok, text: await answer.text() }))
    .catch((error: Error) => Promise.reject(failure(String(error.cause ?? error.message))));
  if (ok) return text;
  const refusal = parse(status, text);
  throw failure(refusal?.message ?? text.slice(0, 200), refusal?.reason);
}

export async function read<Shape>(
  group: string,
  path: string,
  schema: z.ZodType<Shape>,
): Promise<Shape> {
  const body = parse(schema, await request('GET', group, path));
  if (body !== undefined) return body;
  throw new Failure('could-not', `Unexpected answer of Kubernetes to GET ${path}`);
}

/** Runs a program in the node's container. The code is null if it did not run to its end. */
export function execIn(
  pod: string,
  command: readonly string[],
  timeoutMs: number,
): Promise<ProcessResult> {
  const query = new URLSearchParams({ container: 'engram', stdout: 'true', stderr: 'true' });
  for (const word of command) query.append('command', word);
  const { url, headers } = locate('api/v1', `pods/${encodeURIComponent(pod)}/exec?${query}`);
  // Node takes headers here; the type is the browser's.
  const socket = new WebSocket(url, { protocols: ['v4.channel.k8s.io'], headers } as never);
  socket.binaryType = 'arraybuffer';
  // The first byte of a message is its channel: 1 output, 2 errors, 3 the result.
  const messages: Buffer[] = [];
  let firstAt: number | undefined;
  const channel = (number: number): string =>
    Buffer.concat(
      messages.filter((one) => one[0] === number).map((one) => one.subarray(1)),
    ).toString();
  const { promise, resolve } = Promise.withResolvers<ProcessResult>();
  const end = (otherwise: string): void => {
    clearTimeout(timer);
    const result = parse(status, channel(3));
    const exit =
      result?.status === 'Success'
        ? '0'
        : result?.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
    resolve({
      code: exit === undefined ? null : Number(exit),
      out: channel(1),
      err: channel(2) + (exit === undefined ? (result?.message ?? otherwise) : ''),
      firstAt: firstAt ?? Date.now(),
    });
  };
  const timer = setTimeout(() => {
    end('no answer in time');
    socket.close();
  }, timeoutMs);
  socket.addEventListener('message', ({ data }) => {
    if (data.byteLength > 1) firstAt ??= Date.now();
    messages.push(Buffer.from(data));
  });
  for (const event of ['close', 'error'])
    socket.addEventListener(event, () =>
      end('Kubernetes refused or ended the connection to the container'),
    );
  return promise;
}
