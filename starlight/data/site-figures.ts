// All runbooks with their results, for the figures of the whole site.
import { settings } from 'virtual:runbooks/settings';
import { drawSiteFigures } from '../text/site-figures.ts';
import type { readLocale } from './locale.ts';
import { runbookPages } from './runbook-pages.ts';
import { findTests, lacksSteps } from './site-data.ts';

type Locale = ReturnType<typeof readLocale>;

export async function listPageResults(locale?: Locale) {
  return (await runbookPages(locale))
    .filter(({ file }) => !lacksSteps(file))
    .map((page) => ({ page, ...findTests(page.file) }));
}

/** Returns HTML. */
export async function showSiteFigures(locale: Locale): Promise<string> {
  const summaries = (await listPageResults(locale)).map(({ summary }) => summary);
  return drawSiteFigures(summaries, { wording: locale, system: settings.testSystem });
}
