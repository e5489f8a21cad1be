// The pages for programs that read text, as https://llmstxt.org describes: titles and links. A runbook's link leads
// to its Markdown source.

import { settings } from 'virtual:runbooks/settings';
import type { APIContext } from 'astro';
import { absolute, pageUrl, routeUrl, sourcePath } from '../data/addresses.ts';
import { listPages } from '../data/runbook-pages.ts';

const groups = [
  ['Runbooks', 'operations/'],
  ['Guides', 'guides/'],
  ['Reference', 'reference/'],
] as const;

export async function GET({ site }: APIContext): Promise<Response> {
  const pages = await listPages();
  const lists = groups.flatMap(([title, start]) => {
    const lines = pages
      .filter(
        ({ id, data }) =>
          (data.runbook ? 'operations/' : id).startsWith(start) &&
          !settings.llms.exclude.some((left) => id.startsWith(left)),
      )
      .toSorted((left, right) => left.data.title.localeCompare(right.data.title, 'en'))
      .map(
        ({ id, data }) =>
          `- [${data.title}](${absolute(data.runbook ? sourcePath(id) : pageUrl(id), site)}): ${data.description ?? ''}`,
      );
    return lines.length === 0 ? [] : `## ${title}\n\n${lines.join('\n')}\n`;
  });
  const alerts = absolute(routeUrl('/alerts.json'), site);
  const text = `# ${settings.title}

> ${settings.summary}

The runbook for each alert: ${alerts}

${lists.join('\n')}`;
  return new Response(text, { headers: { 'content-type': 'text/plain; charset=utf-8' } });
}
