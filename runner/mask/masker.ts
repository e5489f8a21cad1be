// The one masker between a command's output and all that is written or sent. It hides the secrets that it has been told,
// in every spelling, and whatever has the form of one. Deterministic, and in time that grows with the text alone.
import { shortestSecret } from '../model/parameter-value.ts';
import type { PrintedPipeline } from '../model/printed-pipeline.ts';
import { findAllForms } from './all-forms.ts';
import { findFetchedSecrets, type ListPipelines, printsFields } from './fetched-secrets.ts';
import { type Found, findPieces, unmistakableLength } from './find-pieces.ts';
import { isNamedSecret } from './names.ts';
import { type Needle, needlesOf, wholeNeedlesOf } from './needles.ts';
import { findPrintedKeys } from './printed-keys.ts';
import { byForm, labelSecret, mergeSpans, replaceSpans, type Span, secretMarker } from './spans.ts';
import { spelledOut, textsOf } from './spellings.ts';
import { SubstringIndex } from './substring-index.ts';

type Finder = (text: string) => readonly Found[];

/** Secrets up to this length may consist of little but quotes and blanks, so they are also searched for exactly. */
const spelledLengthMax = 32;
/** Output and labels may be of any size, so only this much of them is remembered. Their forms are masked all the same. */
const learnedMax = { values: 300, characters: 8_000 };

/** How one text is searched for. */
interface Search {
  readonly needles: readonly Needle[];
  readonly finders: readonly Finder[];
  /** Nobody has declared it, so the name that a page or the config gives it later takes over. */
  readonly isGuess: boolean;
}

export class Masker {
  readonly #names = new Set<string>();
  readonly #searches = new Map<string, Search>();
  #formCount = 0;
  /** Both are made on first use. */
  #index: SubstringIndex<Needle> | undefined;
  readonly #labels = new Map<string, string>();

  /** From now on, `value` is masked as the secret `name`, which is empty if it has none. Empty values are ignored. */
  add(name: string, value: string, { isGuess = false } = {}): void {
    if (value === '') return;
    this.#names.add(name);
    for (const text of textsOf(value)) {
      const known = this.#searches.get(text);
      if (known !== undefined && (isGuess || !known.isGuess)) continue;
      const isSparse = text.replaceAll(/[\s"'+\\]/g, '').length < unmistakableLength;
      const isSpelled = isSparse || (text === value && text.length <= spelledLengthMax);
      const finders = isSpelled ? [exactly(name, text)] : [];
      this.#searches.set(text, { needles: needlesOf(name, text), finders, isGuess });
      this.#index = undefined;
      this.#labels.clear();
    }
  }

  /** Adds those of the variables that are secrets by their names, and the secrets inside the others. */
  learnVariables(
    variables: Iterable<readonly [name: string, value: string | null | undefined]>,
  ): void {
    for (const [name, whole] of variables) {
      const value = whole?.slice(0, learnedMax.characters) ?? '';
      if (!isNamedSecret(name, value)) this.learnForms(value);
      else if (isDistinct(value, 8)) this.add(name, value, { isGuess: true });
    }
  }

  /**
   * Adds the secrets that the text gives away by their form, so that they are masked where they stand alone too. `code`
   * is the script that has printed the text.
   */
  learnForms(text: string, code = '', listPipelines: ListPipelines = () => []): void {
    const values = findAllForms(text)
      .map(({ from, to }) => text.slice(from, to))
      .concat(findPrintedKeys(code, text), findFetchedSecrets(listPipelines, text))
      .filter((value) => value.length <= learnedMax.characters && !value.includes('\n'))
      .filter((value) => isDistinct(value, 12) && !this.#searches.has(value));
    for (const value of [...new Set(values)].slice(0, learnedMax.values - this.#formCount)) {
      this.#formCount += 1;
      this.add(byForm, value, { isGuess: true });
    }
  }

  /** Adds the value of a variable that these pipelines have fetched from a store for secrets, whatever its name. */
  learnFetched(name: string, value: string, pipelines: readonly PrintedPipeline[]): void {
    this.learnForms(value, '', () => pipelines);
    const isWhole = !pipelines.some(printsFields) && value.length <= learnedMax.characters;
    if (isWhole && isDistinct(value, 12)) this.add(name, value, { isGuess: true });
  }

  knows(name: string): boolean {
    return this.#names.has(name);
  }

  /**
   * For text that quotes parts of these outputs, such as a diff. A secret is then masked without what has given it
   * away, and if it is wrapped, its share of each line is masked too, however short.
   */
  within(...outputs: readonly string[]): Masker {
    const shares = new Map<string, string>();
    const wrapped = new Map<string, string>();
    const found = outputs.flatMap((output) =>
      this.find(output).map((span) => ({
        name: span.name,
        text: output.slice(span.from, span.to),
        needsContext: span.name === byForm && needsOtherLines(output, span),
      })),
    );
    const cells = new Set(found.filter((each) => each.needsContext).map(({ text }) => text));
    for (const { name, text } of found) {
      if (text.includes('\n')) for (const line of text.split('\n')) wrapped.set(line.trim(), name);
      else if (name === byForm) shares.set(text, name);
    }
    for (const [share, name] of wrapped) shares.set(share, name);
    shares.delete('');
    if (shares.size === 0) return this;
    const masker = new Masker();
    masker.#searches.set('', {
      needles: [...wrapped].flatMap(([share, name]) => wholeNeedlesOf(name, share)),
      finders: [(text) => this.#findKnown(text), wholeShares(shares), wholeWords(cells)],
      isGuess: false,
    });
    return masker;
  }

  /** Positions of secrets in order, without overlaps. */
  find(text: string): readonly Found[] {
    const forms = findAllForms(text).map((span) => ({ ...span, name: byForm }));
    const known = this.#findKnown(text);
    let next = 0;
    // Where a form contains a known secret, the name of that one says more.
    return mergeSpans(known.concat(forms)).map((span) => {
      while ((known[next]?.to ?? Number.POSITIVE_INFINITY) <= span.from) next += 1;
      const inside = known[next];
      return inside && inside.from < span.to ? { ...span, name: inside.name } : span;
    });
  }

  /** Replaces a secret by `[secret NAME]`, or by `[masked]` if only its form has given it away. */
  mask(text: string): string {
    return replaceSpans(text, this.find(text), ({ name }) => this.#label(name));
  }

  /** For the text of a page. Whoever agrees to a command must see all of it, so nothing is hidden for its form. */
  maskKnown(text: string): string {
    return replaceSpans(text, this.#findKnown(text), ({ name }) => this.#label(name));
  }

  /** For the value of a variable, which may be a secret by its name alone. */
  maskValue(name: string, value: string): string {
    const isWhole = value.length >= shortestSecret && isNamedSecret(name, value);
    return isWhole ? this.#label(name) : this.mask(value);
  }

  #findKnown(text: string): readonly Found[] {
    if (this.#searches.size === 0 || text === '') return [];
    const searches = [...this.#searches.values()];
    this.#index ??= new SubstringIndex(searches.flatMap(({ needles }) => needles));
    const exact = searches.flatMap(({ finders }) => finders).flatMap((find) => find(text));
    return mergeSpans(exact.concat(findPieces(text, this.#index)));
  }

  /** The replacement must not contain a secret itself. */
  #label(name: string): string {
    const labels = [labelSecret(name), labelSecret(''), secretMarker];
    const label =
      this.#labels.get(name) ?? labels.find((each) => this.#findKnown(each).length === 0) ?? '•••';
    this.#labels.set(name, label);
    return label;
  }
}

/** Test systems have such passwords, and their output has the same words in other roles. */
const commonWord =
  /^(?:postgres|postgresql|rabbitmq|keycloak|minioadmin|administrator|localhost)$/i;

/** Returns whether a value is unlikely to stand in other text by chance. A plain word needs `letters` letters for that. */
function isDistinct(value: string, letters: number): boolean {
  if (/^\d+$/.test(value)) return value.length >= 8;
  if (/^[A-Z]?[a-z_-]+$/.test(value)) return value.length >= letters && !commonWord.test(value);
  return value.length >= 6;
}

function exactly(name: string, secret: string): Finder {
  const pattern = spelledOut(secret);
  return (text) =>
    Array.from(text.matchAll(pattern), ({ index, 0: match }) => ({
      name,
      from: index,
      to: index + match.length,
    }));
}

/** Shares that are too short or too plain to search for count where they are the whole text, or a whole quotation. */
function wholeShares(shares: ReadonlyMap<string, string>): Finder {
  const alone = /(?<=^|[`"])[ \t]{0,80}([^\s`"][^\n`"]{0,80})(?=$|[`"])/g;
  return (text) =>
    [...text.matchAll(alone)].flatMap(({ index, 0: match, 1: share = '' }) => {
      const name = shares.get(share);
      const to = index + match.length;
      return name === undefined ? [] : [{ name, from: to - share.length, to }];
    });
}

/** A line may be of any length, so only this much before and behind a secret is looked at again. */
const surroundingsMax = 200;

/** Returns whether only another line gives the secret away, as the heading of its column does. */
function needsOtherLines(output: string, { from, to }: Span): boolean {
  const secret = output.slice(from, to);
  if (secret.includes('\n')) return false;
  const before =
    output
      .slice(Math.max(0, from - surroundingsMax), from)
      .split('\n')
      .at(-1) ?? '';
  const after = output.slice(to, to + surroundingsMax).split('\n', 1)[0] ?? '';
  return !findAllForms(before + secret + after).some(
    (span) => span.from <= before.length && span.to >= before.length + secret.length,
  );
}

/** Finds each of the values where it is not part of a longer word. A diff may have collapsed its blanks. */
function wholeWords(values: ReadonlySet<string>): Finder {
  const spellings = [...values].flatMap((value) => [value, value.replaceAll(/\s+/g, ' ')]);
  const byStart = Map.groupBy(new Set(spellings), (value) => value.slice(0, 2));
  return (text) =>
    [...(values.size === 0 ? [] : text.matchAll(/(?<!\w)\S/g))].flatMap(({ index }) =>
      (byStart.get(text.slice(index, index + 2)) ?? [])
        .filter((value) => text.startsWith(value, index))
        .map((value) => ({ name: byForm, from: index, to: index + value.length }))
        .filter(({ to }) => !/\w/.test(text.charAt(to))),
    );
}
