// Finds the page for a pasted error message. Its words are common ones, so it is looked up as a phrase.

type Page = Readonly<
  Record<'url' | 'text' | 'keywords', string> & { filters: object; messages?: readonly string[] }
>;

/** Phrases by the path of their page. */
export type MessageIndex = Readonly<Record<string, readonly string[]>>;

/** A shorter phrase could be part of any question. */
const wordsMin = 4;
/** An author has chosen the words of a message in a table, so fewer are enough. */
const tableWordsMin = 3;
/** A phrase that leads to more pages tells nothing. */
const pagesMax = 3;

/** A message leads to the runbooks that quote it, and to the page that the site has named for it. */
export function indexMessages(messages: MessageIndex, pages: readonly Page[]): MessageIndex {
  const runbooks = pages
    .filter(({ filters }) => 'risk' in filters)
    .map(({ url, text, keywords }) => ({ url, text: phraseForm(`${text} ${keywords}`) }))
    .map((page) => ({ ...page, words: new Set(page.text.split(' ')) }));
  /** Most pages lack a word of the phrase, which is much quicker to see. */
  const listQuoting = (phrase: string): readonly string[] => {
    const own = phrase.split(' ');
    return runbooks
      .filter(({ words, text }) => own.every((word) => words.has(word)) && text.includes(phrase))
      .map(({ url }) => url);
  };
  const found = new Map<string, Set<string>>();
  for (const [url, texts] of Object.entries(messages)) {
    if (!pages.some((page) => page.url === url))
      throw new Error(`\`search.messages\` names \`${url}\`, which is not a page`);
    for (const phrase of texts.map(phraseForm).filter(isTelling)) {
      const quoting = isCode(phrase) ? [] : listQuoting(phrase);
      found.set(phrase, new Set([...(found.get(phrase) ?? []), ...quoting, url]));
    }
  }
  for (const { url, messages: own = [] } of pages)
    for (const phrase of own.map(phraseForm).filter((each) => lengthOf(each) >= tableWordsMin))
      found.set(phrase, new Set([...(found.get(phrase) ?? []), url]));
  const index: Record<string, string[]> = {};
  for (const [phrase, urls] of found)
    for (const url of urls.size > pagesMax ? [] : urls)
      index[url] = [...(index[url] ?? []), phrase];
  return index;
}

/** By page, how much of the query its messages account for, from 0 to 1. A code accounts for all of it. */
export function matchMessages(index: MessageIndex, query: string): ReadonlyMap<string, number> {
  const pasted = phraseForm(query);
  const mayBeCut = lengthOf(pasted) > wordsMin;
  const shares = Object.entries(index).map(([url, phrases]) => {
    const found = phrases.filter(
      (phrase) => pasted.includes(phrase) || (mayBeCut && phrase.includes(pasted)),
    );
    const words = found.reduce((sum, phrase) => sum + lengthOf(phrase), 0);
    return [url, found.some(isCode) ? 1 : Math.min(1, words / lengthOf(pasted))] as const;
  });
  return new Map(shares.filter(([, share]) => share > 0));
}

/** Whether the index is worth loading for this query. */
export function mayBeMessage(query: string): boolean {
  return lengthOf(phraseForm(query)) >= tableWordsMin || query.includes('_');
}

/** Words in lower case, each between two spaces. */
function phraseForm(text: string): string {
  return ` ${
    text
      .toLowerCase()
      .match(/[\p{L}_]+/gu)
      ?.join(' ') ?? ''
  } `;
}

function lengthOf(phrase: string): number {
  return phrase.split(' ').length - 2;
}

function isCode(phrase: string): boolean {
  return lengthOf(phrase) === 1 && phrase.includes('_');
}

function isTelling(phrase: string): boolean {
  return isCode(phrase) || lengthOf(phrase) >= wordsMin;
}
