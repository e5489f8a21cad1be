// The alert index for programs, for example to validate rule files and chat bots.
import { settings } from 'virtual:runbooks/settings';
import type { APIContext } from 'astro';
import { absolute, pageUrl, routeUrl, sourcePath } from '../data/addresses.ts';
import { alertEntries } from '../data/alert-index.ts';
import { listAlertPages } from '../data/runbook-pages.ts';
import { siteData } from '../data/site-data.ts';

/** `{ "alerts": [{ alert, runbookUrl, page, markdown?, title, risk, severity? }] }`; URLs are absolute. */
export async function GET({ site }: APIContext): Promise<Response> {
  const pages = await listAlertPages();
  const alerts = alertEntries(pages).map(({ alert, slug, pageId }) => {
    const page = pages.find(({ id }) => id === pageId);
    const rule = siteData.rules.find(({ name }) => name === alert);
    return {
      alert,
      runbookUrl: absolute(trimSlash(routeUrl('/operations/runbooks/', '', `${slug}/`)), site),
      page: absolute(trimSlash(pageUrl(pageId)), site),
      markdown: page?.facts && absolute(sourcePath(pageId), site),
      title: page?.title,
      risk: page?.facts?.risk,
      severity: rule?.severity,
    };
  });
  return Response.json({ alerts });
}

/** Rule files have no slash at the end of a link, unless the site needs one. */
function trimSlash(url: string): string {
  return settings.trailingSlash === 'always' ? url : url.replace(/(?<=.)\/$/, '');
}
