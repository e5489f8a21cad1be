// Which pages answer a query, the best one first. Any of its words may be missing on a page, and names may be misspelt:
// a person in an incident types what they see, not what the page says.

import MiniSearch, { type Options } from 'minisearch';
import { type MessageIndex, matchMessages } from './messages.ts';
import { listSynonyms } from './synonyms.ts';
import { listTellingForms, nameForm, wordForm, wordsOf, wordsOfQuery } from './words.ts';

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
  /** What readers who need it might type, one phrase per line. */
  readonly phrases?: string;
  /** Names of its alerts, separated by blanks. */
  readonly alerts: string;
  /** The messages that its tables explain. */
  readonly messages?: readonly string[];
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

const boost = {
  title: 2.5,
  alerts: 2,
  keywords: 4,
  phrases: 3,
  description: 2,
  headings: 1,
  text: 2,
};
const synonymWeight = 0.3;
/** A title or keyword that says just what the query says multiplies the score by one more than this. */
const phraseWeight = 3;
/** A message that makes up a third of the query outranks the page that has most of its words. */
const messageWeight = 3;

/** Of the best score. Pages below it only mention a word in passing. */
const shareMin = 0.04;
/** Of a pasted log, so that the search stays quick. Its messages are still found. */
const wordsMax = 40;

type StoredPage = Pick<
  SearchedPage,
  'id' | 'url' | 'title' | 'keywords' | 'phrases' | 'alerts' | 'filters'
>;

const options: Options<SearchedPage> = {
  fields: Object.keys(boost),
  storeFields: ['url', 'title', 'keywords', 'phrases', 'alerts', 'filters'],
  tokenize: (text) => [...wordsOf(text)],
  processTerm: wordForm,
};

export function buildIndex(pages: readonly SearchedPage[]): SearchIndex {
  // Most words come up hundreds of times, and the stemmer is slow.
  const forms = new Map<string, string>();
  const processTerm = (word: string): string => {
    const form = forms.get(word) ?? wordForm(word);
    forms.set(word, form);
    return form;
  };
  const index = new MiniSearch({ ...options, processTerm });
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
  const words = wordsOfQuery(query, settings.fillers, (word) => holds(index, word));
  const matches = [...new Set(words)].slice(0, wordsMax).map((word) => matchWord(index, word));
  const forms = new Set(matches.flatMap((match) => match.forms));
  const pages = (index.search(MiniSearch.wildcard) as unknown as StoredPage[]).map((page) => {
    // Roots: several words of the query count for more than one word many times.
    const sum = matches.reduce(
      (total, { scores }) => total + Math.sqrt(scores.get(page.id) ?? 0),
      0,
    );
    const score =
      sum && sum ** 2 * (1 + phraseWeight * matchPhrases(page, forms, matches.length, settings));
    return { ...page, score: score * weightOf(page.url, settings) };
  });
  const best = Math.max(1, ...pages.map(({ score }) => score));
  const shares = matchMessages(messages, query);
  return pages
    .map((page) => ({
      ...page,
      score: page.score + messageWeight * best * (shares.get(page.url) ?? 0),
      exactness: rateExactness(page, query, words, settings),
    }))
    .filter(({ score, exactness }) => exactness > 0 || score > best * shareMin)
    .sort((left, right) => right.exactness - left.exactness || right.score - left.score);
}

/** By page, the score of the word itself or of its best synonym. */
function matchWord(index: SearchIndex, word: string) {
  // A low `b`: a page with many keywords is no worse a match for one of them.
  const common = { tokenize: (text: string) => [text], boost, bm25: { k: 2, b: 0.5, d: 0.2 } };
  const own = index.search(word, {
    ...common,
    prefix: (term) => term.length > 3,
    fuzzy: (term) => (term.length > 4 && !holds(index, word) ? 0.2 : false),
    weights: { prefix: 0.4, fuzzy: 0.3 },
  });
  const scores = new Map<string, number>(own.map(({ id, score }) => [id, score]));
  const synonyms = listSynonyms(word);
  for (const { id, score } of synonyms.flatMap((other) => index.search(other, common)))
    scores.set(id, Math.max(scores.get(id) ?? 0, synonymWeight * score));
  return { scores, forms: [word, ...synonyms].map(wordForm) };
}

/** From 0 to 1: how closely the title, a keyword or a phrase says what the query says. Words from several mean less. */
function matchPhrases(
  { title, keywords, phrases = '' }: StoredPage,
  forms: ReadonlySet<string>,
  size: number,
  { fillers }: SearchSettings,
): number {
  const rateFit = (phrase: string) => {
    const own = listTellingForms(phrase, fillers);
    const shared = own.filter((form) => forms.has(form)).length;
    return shared && (shared / own.length) * Math.min(1, shared / size);
  };
  return Math.max(
    ...[title, ...keywords.split(', ')].map(rateFit),
    // Squared: among so many phrases, one often fits in part by chance.
    ...phrases.split('\n').map((phrase) => rateFit(phrase) ** 2),
  );
}

/** Whatever the scores are, the title as it is written comes first, then in any spelling, then the name of an alert, also within a pasted notification. */
function rateExactness(
  { title, alerts, score }: StoredPage & Pick<RankedPage, 'score'>,
  query: string,
  words: readonly string[],
  settings: SearchSettings,
): number {
  if (nameForm(query) === '') return 0;
  if (title === query.trim()) return 3;
  if (nameForm(title) === nameForm(query)) return 2;
  // A field of some output may be spelled like an alert of a page that does not mention it.
  if (score === 0 && /^[a-z]+_[a-z_]+$/.test(query)) return 0;
  const written: readonly string[] = query.match(/\w+/g) ?? [];
  if (alerts.split(' ').some((name) => /[a-z][A-Z]|_/.test(name) && written.includes(name)))
    return 1;
  return Number([query, words.join('')].some((name) => isNamed(nameForm(name), alerts, settings)));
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
