// The figures of the whole site, added up from the same runs that each page reports.
import { settings } from 'virtual:runbooks/settings';
import { describeSiteTests } from '../text/test-summary.ts';
import { listAlertCauses } from './causes.ts';
import type { readLocale } from './locale.ts';
import { runbookPages } from './runbook-pages.ts';
import { findTests } from './site-data.ts';
import { shortVerdict } from './verdict.ts';

type Locale = ReturnType<typeof readLocale>;

export async function listPageResults(locale: Locale) {
  return (await runbookPages(locale)).map((page) => {
    const { verdict, current, page: tested } = findTests(page.file);
    const causes = listAlertCauses(current, tested.file);
    return { page, causes, hasPassed: shortVerdict(verdict) === 'passed' };
  });
}

export async function describeSiteFigures(locale: Locale): Promise<string> {
  const pages = await listPageResults(locale);
  return describeSiteTests(pages, { wording: locale, system: settings.testSystem });
}
