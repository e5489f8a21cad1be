// Writes the page that a reader gets without a network, in place of one that the saved copy does not have.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { useHtmlLabels } from '../labels/html.ts';
import { siteLabels } from '../labels/site.ts';
import type { Wording } from '../labels/translate.ts';
import { escapeHtml } from '../text/html.ts';

export const offlinePageName = '_runbooks/offline.html';

/** It is shown at any address, so it needs no other file. */
export async function writeOfflinePage(site: string, base: string, wording: Wording) {
  const t = useHtmlLabels(siteLabels, wording);
  await writeFile(
    join(site, offlinePageName),
    `<!doctype html>
<html lang="${wording.lang}">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="robots" content="noindex">
<title>${t('offline.missing')}</title>
<style>:root { color-scheme: light dark; font: 1rem/1.6 system-ui, sans-serif } main { max-width: 36rem; margin: 4rem auto; padding: 1rem }</style></head>
<body><main><h1>${t('offline.missing')}</h1><p>${t('offline.missingHelp')}</p>
<p><a href="${escapeHtml(base)}/">${t('offline.home')}</a></p></main></body></html>
`,
  );
}
