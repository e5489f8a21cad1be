// Which pages answer a query, the best one first. Any of its words may be missing on a page, and names may be misspelt:
// a person in an incident types what they see, not what the page says.
import MiniSearch, { type Options } from 'minisearch';
import { type MessageIndex, matchMessages } from './messages.ts';
import { nameForm, wordForm, wordsOf, wordsOfQuery } from './words.ts';

/** A page as the index sees it. */
export interface SearchedPage {
  /** What Pagefind calls the page. */
  readonly id: string;
  /** Path of its URL. */
  readonly url: string;
  readonly title: string;
  readonly description: string;
  /** Other names of its subject. */
  readonly keywords: string;
  /** Names of its alerts, separated by blanks. */
  readonly alerts: string;
  readonly headings: string;
  readonly text: string;
  readonly filters: Filters;
}

/** Values of each filter, such as `risk: ['high']`. */
export type Filters = Readonly<Record<string, readonly string[]>>;

export interface RankedPage {
  readonly id: string;
  readonly url: string;
  readonly score: number;
  readonly filters: Filters;
}

/** What a site adds to the ranking: the plugin's option `search`. */
export interface SearchSettings {
  readonly fillers: readonly string[];
  readonly alertPrefix: string;
  readonly weights: Readonly<Record<string, number>>;
}

export type SearchIndex = MiniSearch<SearchedPage>;

const boost = { title: 3, alerts: 6, keywords: 6, description: 2, headings: 1, text: 1 };
/** A message that makes up a third of the query outranks the page that has most of its words. */
const messageWeight = 3;

const options: Options<SearchedPage> = {
  fields: Object.keys(boost),
  storeFields: ['url', 'alerts', 'filters'],
  tokenize: (text) => [...wordsOf(text)],
  processTerm: wordForm,
};

export function buildIndex(pages: readonly SearchedPage[]): SearchIndex {
  const index = new MiniSearch(options);
  index.addAll(pages);
  return index;
}

/** The index that `JSON.stringify` made of another one. */
export function readIndex(json: string): SearchIndex {
  return MiniSearch.loadJSON(json, options);
}

export function rankPages(
  index: SearchIndex,
  query: string,
  settings: SearchSettings,
  messages: MessageIndex = {},
): readonly RankedPage[] {
  const found = rankByWords(index, query, settings);
  const shares = matchMessages(messages, query);
  if (shares.size === 0) return found;
  const best = found[0]?.score ?? 1;
  return index
    .search(MiniSearch.wildcard)
    .map(({ id, url, filters }) => {
      const byWords = found.find((page) => page.id === id)?.score ?? 0;
      return { id, url, filters, score: byWords + messageWeight * best * (shares.get(url) ?? 0) };
    })
    .filter(({ score }) => score > 0)
    .sort((left, right) => right.score - left.score);
}

function rankByWords(
  index: SearchIndex,
  query: string,
  settings: SearchSettings,
): readonly RankedPage[] {
  const words = wordsOfQuery(query, settings.fillers, (word) => holds(index, word));
  const alert = [query, words.join('')].map(nameForm);
  return index
    .search(words.join(' '), {
      tokenize: (text) => text.split(' '),
      boost,
      // A low `b`: a page with many keywords is no worse a match for one of them.
      bm25: { k: 1.2, b: 0.3, d: 0.5 },
      prefix: (term) => term.length > 3,
      fuzzy: (term) => (term.length > 4 ? 0.2 : false),
      weights: { prefix: 0.4, fuzzy: 0.3 },
      boostDocument: (_id, _term, stored) => weightOf(String(stored?.['url']), settings),
    })
    .map(({ id, url, score, queryTerms, alerts, filters }) => ({
      id: String(id),
      url: String(url),
      score:
        score *
        (1 + queryTerms.length / words.length) *
        (alert.some((name) => isNamed(name, String(alerts), settings)) ? 100 : 1),
      filters: filters as Filters,
    }))
    .sort((left, right) => right.score - left.score);
}

function holds(index: SearchIndex, word: string): boolean {
  const exactly = { tokenize: (text: string) => [text], prefix: false, fuzzy: false };
  return index.search(word, exactly).length > 0;
}

function weightOf(url: string, { weights }: SearchSettings): number {
  return Object.entries(weights).find(([start]) => url.startsWith(start))?.[1] ?? 1;
}

/** Whether the query is the name of one of the alerts, with or without their prefix. */
function isNamed(query: string, alerts: string, { alertPrefix }: SearchSettings): boolean {
  const names = alerts
    .split(' ')
    .filter((name) => name !== '')
    .map(nameForm);
  return names.some((name) => name === query || name === nameForm(alertPrefix) + query);
}
