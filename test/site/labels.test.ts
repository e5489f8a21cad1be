import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labelsPage } from '../../scripts/generate/labels-page.ts';
import { englishLabels } from '../../starlight/labels/catalog.ts';
import { useLabels } from '../../starlight/labels/translate.ts';
import { chooseLanguages, findLocale, readLocales } from '../../starlight/locales.ts';

const labels = { undo: 'Undo {{id}}', steps_one: 'One step', steps_other: '{{count}} steps' };

test('a value is put into a label as it is', () => {
  expect(useLabels(labels)('undo', { id: '$& {{id}}' })).toBe('Undo $& {{id}}');
});

test('a count chooses among the plural forms of the language, or of English without a translation', () => {
  const overrides = { steps_few: '{{count}} kroki', steps_many: '{{count}} kroków' };
  const t = useLabels(labels, { lang: 'pl', overrides });
  expect([1, 2, 5].map((count) => t('steps', { count }))).toEqual([
    'One step',
    '2 kroki',
    '5 kroków',
  ]);
});

test('a locale carries only the labels that the site has changed', () => {
  const locales = readLocales(
    { locales: { de: { label: 'Deutsch' }, root: { label: 'English', lang: 'en' } } },
    (lang) =>
      lang === 'en'
        ? englishLabels
        : { 'runbooks.page.keywords': 'Auch:', 'search.label': 'Suchen' },
  );
  expect(findLocale(locales, '/de/disk/').overrides).toEqual({ 'page.keywords': 'Auch:' });
  expect(findLocale(locales, 'deploy/disk.md')).toEqual({ folder: '', lang: 'en', overrides: {} });
});

test("the languages may come from Astro's i18n, and a folder's region is in capitals", () => {
  const i18n = { defaultLocale: 'en', locales: ['en', 'de'], routing: 'manual' as const };
  const list = (languages: Parameters<typeof readLocales>[0]) =>
    readLocales(languages, () => englishLabels).map(({ folder, lang }) => [folder, lang]);
  expect(list(chooseLanguages({}, i18n))).toEqual([
    ['', 'en'],
    ['de', 'de'],
  ]);
  expect(list({ locales: { 'pt-br': { label: 'Português' } } })).toEqual([['pt-br', 'pt-BR']]);
});

test('the reference lists all labels: run `npm run reference`', () => {
  const { path, text } = labelsPage();
  expect(readFileSync(path, 'utf8')).toBe(text);
});
