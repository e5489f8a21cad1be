// Whether an answer is one that the contract allows. Pure.
import type { ErrorEnvelope } from '../../../cluster/contract.ts';
import type { HttpResponse } from '../http.ts';
import { type Route, routes } from './routes.precomputed.ts';
import { differenceOf } from './shape.ts';

/** The operation of a request. As in a node, a fixed path takes precedence over one with parameters. */
export function routeOf(method: string, path: string): Route | undefined {
  const [bare = ''] = path.split('?');
  const fixed = routes.find((route) => route.path === bare && route.method === method);
  if (fixed !== undefined) return fixed;
  const parts = bare.split('/');
  return routes.find((route) => {
    const own = route.method === method ? route.path.split('/') : [];
    return (
      own.length === parts.length &&
      own.every((part, index) => part.startsWith(':') || part === parts[index])
    );
  });
}

/** Undefined if the text is not JSON. */
export function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The error in an unsuccessful response, if it has the cluster's error format. */
export function errorOf({ text }: HttpResponse): ErrorEnvelope['error'] | undefined {
  const error = (jsonOf(text) as Partial<ErrorEnvelope> | null | undefined)?.error;
  return typeof error?.code === 'string' && typeof error.message === 'string' ? error : undefined;
}

/** On this path, an unhealthy node sends the usual body with 503. */
export function reportsHealth(path: string): boolean {
  return path === '/health';
}

/** Whether the answer should have the body of its operation. */
export function hasResult(path: string, answer: HttpResponse): boolean {
  if (answer.status >= 200 && answer.status < 300) return true;
  return reportsHealth(path) && answer.status === 503 && errorOf(answer) === undefined;
}

/** How an answer differs from the contract. Undefined if it is a result or an error of the contract. */
export function breachOf(method: string, path: string, answer: HttpResponse): string | undefined {
  if (!hasResult(path, answer))
    return errorOf(answer) === undefined ? 'it is not an error of the API' : undefined;
  const route = routeOf(method, path);
  if (route === undefined) return 'the API has no such operation';
  if (route.shape !== null) return differenceOf(jsonOf(answer.text), route.shape);
  if (!route.path.startsWith('/metrics'))
    return answer.text.trim() === '' ? undefined : 'the body is not empty';
  return isPrometheusText(answer.text) ? undefined : 'these are not metrics';
}

/** An empty line, a comment or a sample. */
const metricsLine = /^\s*(#|$|[a-zA-Z_:][\w:]*(\{.*\}\s*|\s+)([-+]?(\.?\d|Inf)|NaN))/;

function isPrometheusText(text: string): boolean {
  return text.split('\n').every((line) => metricsLine.test(line));
}
