// What is known about one operation or metric of a server, and how an answer decides it. Pure.
import type { Endpoint } from '../../../cluster/contract.ts';
import { breachOf, errorOf, hasResult, jsonOf } from '../../client/answers/contract.ts';
import { describeAnswer, isGatewayError } from '../../client/answers/foreign.ts';
import type { HttpResponse } from '../../client/http.ts';

export type ConformanceFinding = {
  /** `present`: the route is there, but no result of it was seen. `unknown`: the server did not tell. */
  readonly state: 'ok' | 'present' | 'wrong-shape' | 'missing' | 'unknown';
  readonly detail: string;
  /** The server has not accepted the operator's key for it. */
  readonly refused?: true;
};

/** Judges the answer to a valid request. Undefined if it is an error that leaves open whether the route exists. */
export function judgeResult(
  endpoint: Endpoint,
  answer: HttpResponse,
): ConformanceFinding | undefined {
  const { method, path, response, status } = endpoint;
  const body = jsonOf(answer.text);
  if (hasResult(path, answer) && (answer.status < 300 || body !== undefined)) {
    const [issue] = response?.safeParse(body).error?.issues ?? [];
    const breach =
      breachOf(method, path, answer) ?? (issue && `\`${issue.path.join('.')}\`: ${issue.message}`);
    // A JSON body may hold the memories of users, so it is not shown.
    if (breach !== undefined)
      return { state: 'wrong-shape', detail: body === undefined ? wordsFor(answer) : breach };
    return answer.status === status || answer.status === 503
      ? { state: 'ok', detail: '' }
      : { state: 'wrong-shape', detail: `status ${answer.status}, expected ${status}` };
  }
  const detail = wordsFor(answer);
  if ([401, 403].includes(answer.status)) return { state: 'unknown', detail, refused: true };
  if (isUndecided(answer)) return { state: 'unknown', detail };
  if (answer.status === 405 || answer.status === 501) return { state: 'missing', detail };
  if (answer.status === 404) return errorOf(answer) ? undefined : { state: 'missing', detail };
  // The request is valid, so only the state of the cluster may stand against it.
  return { state: answer.status === 409 && errorOf(answer) ? 'present' : 'wrong-shape', detail };
}

/** Judges the answer to another, harmless method on the operation's path. Undefined if it does not tell. */
export function judgeRoute(
  { method }: Endpoint,
  answer: HttpResponse,
): ConformanceFinding | undefined {
  const allowed = answer.headers?.allow;
  if (allowed === undefined) return undefined;
  return allowed
    .toUpperCase()
    .split(/[\s,]+/)
    .includes(method)
    ? { state: 'present', detail: 'not tried' }
    : { state: 'missing', detail: `the path does not allow ${method}` };
}

/**
 * Judges the answer to a GET that has no `Allow`. `namesMethods`: the server has sent `Allow` for another path. Some
 * servers never do, and answer a wrong method like a wrong path.
 */
export function judgeSilentRoute(
  { method, path, errors }: Endpoint,
  answer: HttpResponse,
  namesMethods: boolean,
): ConformanceFinding {
  const detail = wordsFor(answer);
  const code = errorOf(answer)?.code;
  if (method === 'GET' && errors.some((own) => own === code)) return { state: 'present', detail };
  const mayMeanId = code !== undefined && path.includes(':');
  const isAbsent = answer.status === 501 || (answer.status === 404 && !mayMeanId);
  return isAbsent && (method === 'GET' || namesMethods)
    ? { state: 'missing', detail }
    : { state: 'unknown', detail: `not tried; a GET of its path got ${detail}` };
}

/** Returns whether the server or a proxy has ended the request before it reached the operation. */
function isUndecided(answer: HttpResponse): boolean {
  const isRedirect = answer.status >= 300 && answer.status < 400;
  return isRedirect || [408, 429].includes(answer.status) || isGatewayError(answer);
}

function wordsFor(answer: HttpResponse): string {
  const error = errorOf(answer);
  if (error !== undefined) return `${answer.status} ${error.code}`;
  return jsonOf(answer.text) === undefined
    ? describeAnswer(answer, '')
    : `${answer.status} with other JSON`;
}
