// All runbooks with their results, for the figures of the whole site.
import { settings } from 'virtual:runbooks/settings';
import { describeSiteTests } from '../text/test-summary.ts';
import type { readLocale } from './locale.ts';
import { runbookPages } from './runbook-pages.ts';
import { findTests, lacksSteps } from './site-data.ts';

type Locale = ReturnType<typeof readLocale>;

export async function listPageResults(locale?: Locale) {
  return (await runbookPages(locale))
    .filter(({ file }) => !lacksSteps(file))
    .map((page) => ({ page, ...findTests(page.file) }));
}

export async function describeSiteFigures(locale: Locale): Promise<string> {
  const summaries = (await listPageResults(locale)).map(({ summary }) => summary);
  return describeSiteTests(summaries, { wording: locale, system: settings.testSystem });
}
