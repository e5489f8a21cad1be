// The plugin changes runbooks and its own lists, and other pages only if the site asks for it.
import { settings } from 'virtual:runbooks/settings';
import { findRoute, splitLocale } from '../../runner/index.ts';

const lists = ['/alerts/', '/operations/', '/status/'] as const;

export function isOwnPage({
  id,
  data,
}: {
  readonly id: string;
  readonly data: { readonly runbook?: unknown };
}): boolean {
  const [, path] = splitLocale(settings.layout.locales, `/${id}/`);
  return (
    settings.everyPage ||
    data.runbook !== undefined ||
    (settings.demo !== undefined && path === '/try-an-incident/') ||
    lists.some((route) => findRoute(settings.layout, route) === path)
  );
}

export function isStatusPage(id: string): boolean {
  const [, path] = splitLocale(settings.layout.locales, `/${id}/`);
  return findRoute(settings.layout, '/status/') === path;
}
