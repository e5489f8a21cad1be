// Decides whether one of the plugin's own pages shows the site's sidebar.
import { settings } from 'virtual:runbooks/settings';
import config from 'virtual:starlight/user-config';
import { splitLocale } from '../../runner/index.ts';
import { toPagePath } from '../address.ts';

type Items = NonNullable<typeof config.sidebar>;

/** With starlight-sidebar-topics, it does only if a topic lists it. `url` is that of the page. */
export function hasSidebar(url: URL): boolean {
  if (!settings.hasTopics) return true;
  const own = toPagePath(url.pathname.slice(settings.base.length));
  const [, path] = splitLocale(settings.layout.locales, own);
  return listLinks(config.sidebar ?? []).some(
    (link) => toPagePath(link.replace(/^\/?/, '/')) === path,
  );
}

function listLinks(items: Items): readonly string[] {
  return items.flatMap((item) => {
    if ('items' in item) return listLinks(item.items);
    return 'link' in item ? item.link : [];
  });
}
