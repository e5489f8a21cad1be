// Puts the reader's values into the links to dashboards.
import { all } from './dom.ts';
import type { RunbookPage } from './page.ts';

export function startDashboardLinks(page: RunbookPage): void {
  for (const link of all<HTMLAnchorElement>(page.root, 'a[data-fill]')) {
    const { href } = link;
    page.watch(() => {
      const [url, values] = [new URL(href), page.source.read()];
      for (const [key, name] of JSON.parse(link.dataset['fill'] ?? ''))
        if (values[name]) url.searchParams.set(key, values[name]);
      link.href = url.href;
    });
  }
}
