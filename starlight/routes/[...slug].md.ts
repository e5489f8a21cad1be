// Serves the Markdown source of every runbook at `/<page>.md`, for reading with curl. The source of
// another page may have comments and front matter that its author never meant to publish.

import { readFile } from 'node:fs/promises';
import type { APIContext } from 'astro';
import { listPages } from '../data/runbook-pages.ts';

export async function getStaticPaths() {
  const pages = (await listPages()).filter(({ data }) => data.runbook !== undefined);
  return pages.map((page) => ({ params: { slug: page.id }, props: { file: page.filePath } }));
}

export async function GET({ props }: APIContext<{ file: string }>): Promise<Response> {
  const text = await readFile(props.file, 'utf8');
  return new Response(text, { headers: { 'content-type': 'text/markdown; charset=utf-8' } });
}
