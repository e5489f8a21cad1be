// The alert index for programs, for example to validate rule files and chat bots.
import type { APIContext } from 'astro';
import { absolute, routeUrl, sourcePath, withBase } from '../data/addresses.ts';
import { alertEntries } from '../data/alert-index.ts';
import { listAlertPages } from '../data/runbook-pages.ts';
import { siteData } from '../data/site-data.ts';

/** `{ "alerts": [{ alert, runbookUrl, page, markdown?, title, risk, severity? }] }`; URLs are absolute, without trailing slash. */
export async function GET({ site }: APIContext): Promise<Response> {
  const pages = await listAlertPages();
  const alerts = alertEntries(pages).map(({ alert, slug, pageId }) => {
    const page = pages.find(({ id }) => id === pageId);
    const rule = siteData.rules.find(({ name }) => name === alert);
    return {
      alert,
      // Without trailing slash, like in the rule files.
      runbookUrl: absolute(routeUrl('/operations/runbooks/') + slug, site),
      page: absolute(withBase(`/${pageId}`), site),
      markdown: page?.facts && absolute(sourcePath(pageId), site),
      title: page?.title,
      risk: page?.facts?.risk,
      severity: rule?.severity,
    };
  });
  return Response.json({ alerts });
}
