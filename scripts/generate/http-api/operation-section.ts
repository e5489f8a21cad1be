// One operation on the page of its resource: access, errors, fields of request and response, and examples.

import {
  accessOf,
  commonErrors,
  type Endpoint,
  type EndpointName,
  endpoints,
  errorStatus,
} from '../../../cluster/contract.ts';
import { escapeCell } from '../generated-file.ts';
import { type Field, fieldsOf } from '../schema-fields.ts';
import { examples } from './examples/all.ts';
import type { Example } from './examples/example.ts';

export function operationSection(name: EndpointName): string {
  const endpoint: Endpoint = endpoints[name];
  const { method, path, summary, params, query, request, response } = endpoint;
  const parts = [
    `## ${method} ${path}`,
    summary,
    accessAndStatus(endpoint),
    requestTable('Path parameter', fieldsOf(params, 'input')),
    requestTable('Query parameter', fieldsOf(query, 'input')),
    request === null ? '' : requestTable('Body field', fieldsOf(request, 'input')),
    response === null ? 'The response is text.' : responseTable(fieldsOf(response, 'output')),
    ...examples.filter((example) => example.endpoint === name).map(exampleText),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function accessAndStatus(endpoint: Endpoint): string {
  const errors = endpoint.errors
    .filter((code) => !commonErrors.includes(code))
    .map((code) => `\`${code}\` (${errorStatus[code]})`);
  const start = `Access: \`${accessOf(endpoint)}\`. Success: ${endpoint.status}.`;
  if (errors.length === 0) return start;
  return `${start} Errors besides the [common ones](/reference/http-api/#errors): ${errors.join(', ')}.`;
}

function requestTable(title: string, fields: readonly Field[]): string {
  if (fields.length === 0) return '';
  const rows = fields.map(
    ({ path, type, required, fallback }) =>
      `| \`${path}\` | ${escapeCell(type)} | ${required ? 'required' : fallback === undefined ? 'optional' : `\`${escapeCell(fallback)}\``} |`,
  );
  return [`| ${title} | Type | Default |`, '| --- | --- | --- |', ...rows].join('\n');
}

function responseTable(fields: readonly Field[]): string {
  const rows = fields.map(({ path, type }) => `| \`${path}\` | ${escapeCell(type)} |`);
  return ['| Response field | Type |', '| --- | --- |', ...rows].join('\n');
}

function exampleText(example: Example): string {
  const { title, response } = example;
  const parts = [title, fence('http', requestText(example))];
  if (typeof response !== 'string') parts.push(fence('json', JSON.stringify(response, null, 2)));
  else if (response !== '') parts.push(fence('text', `${response}\n…`));
  return parts.join('\n\n');
}

function requestText({ endpoint, params, query, headers, body }: Example): string {
  const { method, path } = endpoints[endpoint];
  const filled = path.replace(/:(\w+)/g, (_, key: string) => params?.[key] ?? '');
  return [
    `${method} ${filled}${query ?? ''}`,
    ...Object.entries(headers ?? {}).map(([name, value]) => `${name}: ${value}`),
    ...(body === undefined ? [] : ['', JSON.stringify(body, null, 2)]),
  ].join('\n');
}

function fence(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\n\`\`\``;
}
