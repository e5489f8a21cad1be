// Generates the reference of the HTTP API: an overview and one page per resource. A plugin that renders
// `openapi.json` would give each operation a page, with the schema of an error repeated for every status.
import { join, resolve } from 'node:path';
import type { GeneratedFile } from '../generated-file.ts';
import { operationSection } from './operation-section.ts';
import { overviewPage } from './overview-page.ts';
import { operationsOf, type Resource, resources } from './resources.ts';

const reference = resolve(import.meta.dirname, '../../../content/reference');

/** Contains the pages of the resources and nothing else. */
export const httpApiFolder = join(reference, 'http-api');

export function httpApiPages(): readonly GeneratedFile[] {
  return [
    { path: join(reference, 'http-api.md'), text: overviewPage() },
    ...resources.map((resource, index) => ({
      path: join(httpApiFolder, `${resource.slug}.md`),
      text: resourcePage(resource, index + 1),
    })),
  ];
}

function resourcePage(resource: Resource, order: number): string {
  const { title, description, keywords } = resource;
  return `---
title: "HTTP API: ${title}"
description: ${JSON.stringify(description)}
keywords: ${JSON.stringify(keywords)}
sidebar:
  label: ${title}
  order: ${order}
---

<!-- Written by \`npm run reference\` from cluster/contract/ and scripts/generate/http-api/examples/. Change it there. -->

${description}
How to name the space, send a key and handle errors is the same for all operations: see the [overview](/reference/http-api/).

${operationsOf(resource).map(operationSection).join('\n')}`;
}
