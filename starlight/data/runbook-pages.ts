// Lists the published runbooks.

import { type CollectionEntry, getCollection } from 'astro:content';
import { join } from 'node:path';
import { settings } from 'virtual:runbooks/settings';
import { addLocale, isCopy, nameKey, pageName, splitLocale } from '../../runner/index.ts';
import type { IndexedPage } from './alert-index.ts';
import { siteData } from './site-data.ts';

/** A published page with a `runbook:` key. */
export interface RunbookPage extends IndexedPage {
  /** The name of its folder. */
  readonly group: string;
  readonly title: string;
  readonly description: string;
  readonly facts: NonNullable<CollectionEntry<'docs'>['data']['runbook']>;
  /** Path of the file, relative to the project. */
  readonly file: string;
}

/** Starlight leaves drafts out of a build. */
export function listPages(): Promise<CollectionEntry<'docs'>[]> {
  return getCollection('docs', ({ data }) => import.meta.env.MODE !== 'production' || !data.draft);
}

/** Each runbook once, as readers of that locale get it, sorted by title. Its alerts are those of the original. */
export async function runbookPages(locale = settings.locales[0]): Promise<readonly RunbookPage[]> {
  const { layout, root } = settings;
  const pages = await listPages();
  return pages
    .flatMap((original) => {
      const {
        filePath,
        data: { runbook: facts },
      } = original;
      if (!facts || !filePath || isCopy(layout, join(root, filePath))) return [];
      const [own, rest] = splitLocale(layout.locales, `/${original.id}`);
      const id = own === layout.locales[0] ? addLocale(locale.folder, rest).slice(1) : original.id;
      const page = pages.find((each) => each.id === id) ?? original;
      const { title, description = '' } = page.data;
      const { alerts, aliases } = facts;
      const group = rest.split('/').at(-2) || 'runbooks';
      return [
        { id, group, title, description, facts, alerts, aliases, file: page.filePath ?? filePath },
      ];
    })
    .sort((left, right) => left.title.localeCompare(right.title, locale.lang));
}

/** The runbooks, and each other page whose file is named after an alert that no runbook lists. */
export async function listAlertPages(
  locale = settings.locales[0],
): Promise<
  readonly (IndexedPage & { readonly title: string; readonly facts?: RunbookPage['facts'] })[]
> {
  const runbooks = await runbookPages(locale);
  const taken = new Set(
    runbooks.flatMap(({ alerts, aliases }) => [...alerts, ...aliases].map(nameKey)),
  );
  const plain = (await listPages()).filter(
    ({ data, filePath }) =>
      !data.runbook && filePath && !isCopy(settings.layout, join(settings.root, filePath)),
  );
  const byName = Map.groupBy(plain, ({ filePath = '' }) => nameKey(pageName(filePath)));
  const alerts = new Map(siteData.rules.map(({ name }) => [nameKey(name), name]));
  const named = [...alerts].flatMap(([key, alert]) => {
    // `check` reports an alert that has several pages.
    const [page, other] = byName.get(key) ?? [];
    if (page === undefined || other !== undefined || taken.has(key)) return [];
    return { id: page.id, title: page.data.title, alerts: [alert], aliases: [] };
  });
  return [...runbooks, ...named];
}
