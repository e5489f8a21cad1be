// Maps URLs under /operations/runbooks/ to pages: two for every alert, as its rule links and as people type its name, and
// one for every alias in the front matter.
import { alertSlug, listAlertRoutes } from '../../runner/index.ts';

/** The data of a page that the index needs. */
export interface IndexedPage {
  /** Id in the collection, which is also the page's path. */
  readonly id: string;
  readonly alerts: readonly string[];
  readonly aliases: readonly string[];
}

/** An alert and its page. */
export interface AlertEntry {
  readonly alert: string;
  readonly slug: string;
  readonly pageId: string;
}

/** All alerts in alphabetical order. */
export function alertEntries(pages: readonly IndexedPage[]): readonly AlertEntry[] {
  return pages
    .flatMap((page) =>
      page.alerts.map((alert) => ({ alert, slug: alertSlug(alert), pageId: page.id })),
    )
    .sort((left, right) => left.alert.localeCompare(right.alert, 'en'));
}

/** The page of every slug. Two pages with the same slug are an error, because an alert needs a unique target. */
export function landingPages(pages: readonly IndexedPage[]): ReadonlyMap<string, string> {
  const targets = new Map<string, string>();
  for (const page of pages) {
    for (const slug of new Set([...listAlertRoutes(page.alerts), ...page.aliases])) {
      const taken = targets.get(slug);
      if (taken !== undefined) {
        throw new Error(
          `Unexpected second page for \`/operations/runbooks/${slug}\`: \`${page.id}\`, but \`${taken}\` already uses this address`,
        );
      }
      targets.set(slug, page.id);
    }
  }
  return targets;
}
