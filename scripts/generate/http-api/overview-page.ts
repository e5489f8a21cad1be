// The overview of the HTTP API: what all operations have in common, and a table that links to each of them.
import {
  bodyBytesMax,
  commonErrors,
  contentBytesMax,
  type Endpoint,
  type EndpointName,
  endpoints,
  errorStatus,
  operationsMax,
  spacesMax,
  waitingMax,
} from '../../../cluster/contract.ts';
import { anchorOf, operationsOf, type Resource, resources } from './resources.ts';

export function overviewPage(): string {
  return `---
title: HTTP API
description: What all operations of a node's HTTP API have in common, and the list of operations.
keywords: [REST API, endpoints, curl, client, status codes]
head:
  # Links to an operation may lead to its row here, which then has to stand out.
  - tag: style
    content: 'tr:has(:target) { background: var(--sl-color-accent-low) }'
---

<!-- Written by \`npm run reference\` from cluster/contract/. Change it there. -->

A node serves the API on port 7432. Request bodies are JSON; a field or parameter that is not listed is refused. Responses may gain fields, so ignore those that you do not know. Timestamps are in UTC, as in \`2026-01-05T10:00:00.004Z\`.
A test sends every example to a running cluster and compares the fields of the response with those shown. Where a request needs an id from an earlier response, both examples show the same id.

The same contract is published as [OpenAPI 3.1](/openapi.json). To see how much of it a server has, [run \`engram-ops conformance\`](/reference/conformance/).

${common()}
${limits()}
${resources.map(resourceTable).join('\n')}`;
}

function common(): string {
  return `## Common to all

- **Space.** The header \`X-Memory-Space\` (also \`X-Engram-Memory-Space\`, \`X-Memory-Space-Id\`), else \`?space=\`, else \`memory_space_id\` in the body, else \`default\`. A request that names two different spaces is refused with 400.
- **Keys.** With \`security.auth_mode = "api_key"\`, send \`Authorization: Bearer engram_key_…\`. *Access* of an operation is the scope that the key needs; \`memory\` stands for any scope of memories, \`key\` for any key, \`open\` for no key. See [Secure a cluster](/guides/secure-a-cluster/).
- **Request id.** \`X-Request-Id\` of the request, or a generated one, is in the response, the log and the audit lines.
- **Retry.** Responses with 503 and 429 have \`Retry-After\`, in seconds. So does the 409 of a cluster that has too few members to be initialized. After a failed write, \`error.outcome\` is \`not_applied\` if the write certainly did not happen, and \`unknown\` if it may have.

### Errors

Every node explains all codes at \`/docs/api\`, which needs no key. The code is the anchor, as in \`/docs/api#RATE_LIMITED\`.

Any operation may respond with these:

| Code | Status |
| --- | --- |
${commonErrors.map((code) => `| \`${code}\` | ${errorStatus[code]} |`).join('\n')}
`;
}

function limits(): string {
  return `### Limits

A request that exceeds a limit is refused at once, with a message that names the limit.

| | At most |
| --- | --- |
| spaces of a cluster | ${number(spacesMax)} |
| memories of a space | what fits into the memory of a node: about 1 GB for a million short ones |
| text of a memory | ${number(contentBytesMax)} bytes of UTF-8 |
| tags of a memory | 100, each of 100 characters |
| body of a request | ${number(bodyBytesMax)} bytes |
| operations in one request | ${number(operationsMax)} |
| memories in one response | 100 recalled, 1,000 listed |
| requests that wait for one primary, on each node | ${number(waitingMax)}; then 503 |
| requests for memories in progress, on each node | as many as it serves in 0.25 s, and at least 500 small ones unless its CPU is busy; then 503. A connection that ignores \`Retry-After\` waits up to 0.5 s for its next refusal |
| connections that wait to be accepted | 64 |
| how long an \`operation_id\` is remembered | an hour, or 100,000 newer ones of its space |
`;
}

function resourceTable(resource: Resource): string {
  const rows = operationsOf(resource).map((name) => operationRow(resource, name));
  return `## ${resource.title}

| Operation | Summary |
| --- | --- |
${rows.join('\n')}
`;
}

function operationRow({ slug }: Resource, name: EndpointName): string {
  const endpoint: Endpoint = endpoints[name];
  const { method, path, summary } = endpoint;
  const anchor = anchorOf(endpoint);
  const link = `[\`${method} ${path}\`](/reference/http-api/${slug}/#${anchor})`;
  return `| ${link} | ${firstStatement(summary).replaceAll('|', '\\|')} |`;
}

/** Up to the first full stop or semicolon. */
function firstStatement(summary: string): string {
  return summary.replace(/[.;](\s.*)?$/s, '.');
}

function number(value: number): string {
  return value.toLocaleString('en-US');
}
