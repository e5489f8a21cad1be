/** Errors as HTTP answers: what a code means, what to do, and the documented envelope around it. */
import { ApiError, type ErrorCode } from '../errors.ts';
import type { ErrorEnvelope } from './error.ts';

/** Per code: what it means in general, and what to do unless the error knows better. */
export const advice: Readonly<Record<ErrorCode, readonly [context: string, guidance: string]>> = {
  INVALID_MEMORY_INPUT: [
    'A value in the path, the query or a header is outside what the operation accepts.',
    'Correct the value and send the request again.',
  ],
  BAD_REQUEST: [
    'The request could not be read.',
    'Send well-formed HTTP with a JSON object as its body.',
  ],
  UNAUTHORIZED: [
    'This node requires an API key.',
    'Send the header `Authorization: Bearer engram_key_…`; `engram key create` creates a key.',
  ],
  FORBIDDEN: [
    'A key is valid for its own scopes and spaces only.',
    'Use a key with the scope and the space that the message names; `engram key list` shows them.',
  ],
  MEMORY_NOT_FOUND: ['No memory in this space has this id.', 'Check the id and the space.'],
  CONSOLIDATION_NOT_FOUND: [
    'No belief in this space has this id.',
    'List them with GET /api/v1/consolidations, and check the space.',
  ],
  RESOURCE_NOT_FOUND: [
    'This cluster has no such path, node or space.',
    'Check the spelling; GET /api/v1/cluster/spaces and /api/v1/cluster/members list the existing ones.',
  ],
  METHOD_NOT_ALLOWED: [
    'The path exists, but not with this method.',
    'Use one of the methods that the Allow header lists.',
  ],
  QUERY_TIMEOUT: [
    'The request was not finished within the node’s time limit.',
    'Check GET /api/v1/cluster/members for nodes that do not answer, then try again.',
  ],
  STATE_CONFLICT: [
    'The cluster is in a state that forbids this operation.',
    'Bring the cluster into the state that the message names, then try again.',
  ],
  PAYLOAD_TOO_LARGE: ['The request is larger than a node accepts.', 'Send a smaller request.'],
  UNSUPPORTED_MEDIA_TYPE: ['Bodies are JSON.', 'Send the header `Content-Type: application/json`.'],
  MEMORY_VALIDATION_ERROR: [
    'The body is JSON, but not what this operation expects.',
    'Correct the fields that `issues` lists.',
  ],
  RATE_LIMITED: [
    'This key or address has sent more requests than its rate limit allows.',
    'Wait for the time in the Retry-After header, and send fewer requests per second.',
  ],
  MEMORY_SYSTEM_ERROR: [
    'The node ran into an unexpected state. This is a bug.',
    'Search the node’s log for this message.',
  ],
  FEATURE_NOT_ENABLED: [
    'This feature needs all nodes on a release that has it, and a finalized upgrade.',
    'Upgrade every node, then finalize the upgrade.',
  ],
  MEMORY_CLUSTER_UNAVAILABLE: [
    'Writes need a majority of the voters.',
    'Check GET /api/v1/cluster/partition/status, and try again after the time in the Retry-After header.',
  ],
};

export const documentation = {
  api_guide: '/docs/api',
  memory_concepts: '/docs/memory-systems',
  examples: '/docs/examples',
};

export type Issue = { readonly path: string; readonly message: string };

/** The request is well-formed and some of its values are not acceptable. */
export class InvalidRequestError extends ApiError {
  readonly issues: readonly Issue[];

  constructor(code: ErrorCode, message: string, issues: readonly Issue[]) {
    super(code, message);
    this.issues = issues;
  }
}

export function toEnvelope(error: ApiError): ErrorEnvelope {
  const [context, guidance] = advice[error.code];
  const { outcome, hint } = error.details;
  return {
    error: {
      code: error.code,
      message: error.message,
      educational_context: context,
      cognitive_guidance: hint ?? guidance,
      ...(outcome === undefined ? {} : { outcome }),
      ...(error instanceof InvalidRequestError ? { issues: [...error.issues] } : {}),
    },
    documentation,
  };
}

/** Headers that belong to an error, besides those of every answer. */
export function errorHeaders(error: ApiError): Record<string, string> {
  const { retryAfterSeconds, allow } = error.details;
  const isTemporary = error.status === 503 || error.status === 429;
  const retryAfter = retryAfterSeconds ?? (isTemporary ? 1 : undefined);
  return {
    ...(error.status === 401 ? { 'www-authenticate': 'Bearer realm="engram"' } : {}),
    ...(retryAfter === undefined
      ? {}
      : { 'retry-after': String(Math.max(1, Math.ceil(retryAfter))) }),
    ...(allow === undefined ? {} : { allow: allow.join(', ') }),
  };
}

/** Whatever was thrown while answering: an answer if it was meant as one, else a bug. */
export function toApiError(thrown: unknown): ApiError {
  if (thrown instanceof ApiError) return thrown;
  return new ApiError('MEMORY_SYSTEM_ERROR', 'The node failed to handle the request.', {
    cause: thrown,
  });
}
