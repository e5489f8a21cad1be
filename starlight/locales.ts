// The languages of the site, from Starlight's configuration.
import type { StarlightUserConfig } from '@astrojs/starlight/types';
import type { AstroConfig } from 'astro';
import { findOverrides } from './labels/catalog.ts';
import type { Wording } from './labels/translate.ts';

export interface Locale extends Wording {
  /** The folder of its pages and the start of their addresses: empty for the root locale. */
  readonly folder: string;
}

/** The default locale is first. */
export type Locales = readonly [Locale, ...Locale[]];

type Languages = Pick<StarlightUserConfig, 'locales' | 'defaultLocale'>;

/** Starlight also takes its languages from Astro's own `i18n`, but does not show that to a plugin. */
export function chooseLanguages(config: Languages, i18n: AstroConfig['i18n']): Languages {
  if (config.locales !== undefined || i18n === undefined) return config;
  const hasPrefix = typeof i18n.routing === 'object' && i18n.routing.prefixDefaultLocale;
  const entries = i18n.locales.map((locale) => {
    const [path, lang = path] =
      typeof locale === 'string' ? [locale] : [locale.path, locale.codes[0]];
    const isDefault = path === i18n.defaultLocale || lang === i18n.defaultLocale;
    return { key: isDefault && !hasPrefix ? 'root' : path, lang, isDefault };
  });
  return {
    locales: Object.fromEntries(entries.map(({ key, lang }) => [key, { label: lang, lang }])),
    defaultLocale: entries.find(({ isDefault }) => isDefault)?.key ?? 'root',
  };
}

/** As in Starlight, the folder `pt-br` has the language `pt-BR`. */
function deriveLang(folder: string): string {
  return folder.replace(/-[a-z]{2}$/, (region) => region.toUpperCase());
}

export function readLocales(
  { locales = {}, defaultLocale }: Languages,
  readDictionary: (lang: string) => object | undefined,
): Locales {
  const keys = Object.keys(locales);
  const first = defaultLocale ?? (keys.includes('root') ? 'root' : (keys[0] ?? 'root'));
  const findLang = (key: string): string =>
    locales[key]?.lang ?? (key === 'root' ? 'en' : deriveLang(key));
  const readLocale = (key: string): Locale => ({
    folder: key === 'root' ? '' : key,
    lang: findLang(key),
    overrides: findOverrides({
      ...readDictionary(findLang(first)),
      ...readDictionary(findLang(key)),
    }),
  });
  return [readLocale(first), ...keys.filter((key) => key !== first).map(readLocale)];
}

/** `path` is a page's id, its file from the folder of pages, or its address without the base. */
export function findLocale(locales: Locales, path: string): Locale {
  const [start] = path.replace(/^\//, '').split('/');
  return (
    locales.find(({ folder }) => folder === start) ??
    locales.find(({ folder }) => folder === '') ??
    locales[0]
  );
}
