// The words of a text and of a query, in the form in which the index compares them.
import { stemmer } from 'stemmer';

/** Words that say nothing about what is searched for. */
const fillers = new Set(
  `a an and any are as at be been by can can't cannot could did do does for from get gets had has have how i if in into
  is it its just me my no not of off on or our out should so some than that the their them then there these they this to
  too up us very was we were what when where which while who why will with won't would you your about again ago but every few got lot lots now really someone went
  am doesn't don't didn't isn't aren't it's i'm want please seems says anymore suddenly`.split(
    /\s+/,
  ),
);

/** `NodeDown` is itself, and `Node` and `Down`; so is `node_down`. */
export function wordsOf(text: string): readonly string[] {
  return split(text).flatMap((word) => [word, ...partsOf(word)]);
}

/** What to look for: a word that no page holds may have a typo, or consist of known parts. */
export function wordsOfQuery(
  query: string,
  siteFillers: readonly string[],
  isKnown: (word: string) => boolean,
): readonly string[] {
  const words = split(query);
  const telling = words.filter(
    (word) => !fillers.has(word.toLowerCase()) && !siteFillers.includes(word.toLowerCase()),
  );
  return (telling.length === 0 ? words : telling).flatMap((word) => {
    if (isKnown(word)) return word;
    const meant = [...withSwappedLetters(word), ...withOneMoreLetter(word)].find(isKnown);
    if (meant !== undefined) return meant;
    const parts = partsOf(word);
    return parts.length === 0 ? [word] : parts;
  });
}

/** The forms of the words of a title or keyword that say something. */
export function listTellingForms(
  phrase: string,
  siteFillers: readonly string[],
): readonly string[] {
  return wordsOfQuery(phrase, siteFillers, () => true).map(wordForm);
}

function withSwappedLetters(word: string): readonly string[] {
  if (!/^\p{L}{3,40}$/u.test(word)) return [];
  return Array.from(
    word.slice(1),
    (next, at) => word.slice(0, at) + next + word.charAt(at) + word.slice(at + 2),
  );
}

/** The index forgives typos only in a word's stem, and one in its ending, as in `replicaton`, hides the stem. */
function withOneMoreLetter(word: string): readonly string[] {
  if (!/^[A-Za-z][a-z]{7,19}$/.test(word)) return [];
  const ending = [4, 3, 2, 1].map((length) => word.length - length);
  return ending.flatMap((at) =>
    Array.from(
      'abcdefghijklmnopqrstuvwxyz',
      (letter) => word.slice(0, at) + letter + word.slice(at),
    ),
  );
}

const numbers = 'zero one two three four five six seven eight nine'.split(' ');

/** The form that `restarted`, `Restarting` and `restart` have in common, and `3` and `three`. */
export function wordForm(word: string): string {
  const lower = word.toLowerCase().replace(/'s?$|(?<=\d{3})s$/, '');
  if (numbers.includes(lower)) return `${numbers.indexOf(lower)}`;
  return /^[a-z]+$/.test(lower) ? stemmer(lower) : lower;
}

/** A name in any spelling: `Node-is down` is `nodeisdown`. */
export function nameForm(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '');
}

function split(text: string): readonly string[] {
  return text.replaceAll('’', "'").match(/[\p{L}\p{N}_%']+/gu) ?? [];
}

function partsOf(word: string): readonly string[] {
  const parts = word
    .split(/_|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/)
    .filter((part) => part !== '');
  return parts.length > 1 ? parts : [];
}
