// Masks secrets in text. Deterministic, and in time that grows with the text alone.
import { type Found, findPieces, unmistakableLength } from './find-pieces.ts';
import { type Needle, needlesOf, wholeNeedlesOf } from './needles.ts';
import { shortestPiece, spelledOut, textsOf } from './secret-forms.ts';
import { SubstringIndex } from './substring-index.ts';

type Finder = (text: string) => readonly Found[];

/** Secrets up to this length may consist of little but quotes and blanks, so they are also searched for exactly. */
const spelledLengthMax = 32;

export class Masker {
  readonly #values = new Map<string, Set<string>>();
  readonly #needles: Needle[] = [];
  readonly #finders: Finder[] = [];
  /** Both are made on first use. */
  #index: SubstringIndex<Needle> | undefined;
  readonly #labels = new Map<string, string>();

  /** From now on, `value` is masked as the secret `name`, which is empty if it has none. Empty values are ignored. */
  add(name: string, value: string): void {
    const known = this.#values.get(name) ?? new Set();
    if (value === '' || known.has(value)) return;
    this.#values.set(name, known.add(value));
    for (const text of textsOf(value)) {
      const needles = needlesOf(name, text);
      this.#needles.push(...needles);
      const isSparse = text.replaceAll(/[\s"'+\\]/g, '').length < unmistakableLength;
      if (isSparse || (text === value && text.length <= spelledLengthMax))
        this.#finders.push(exactly(name, text));
    }
    this.#index = undefined;
    this.#labels.clear();
  }

  get isEmpty(): boolean {
    return this.#needles.length + this.#finders.length === 0;
  }

  knows(name: string): boolean {
    return this.#values.has(name);
  }

  /**
   * For text that quotes single lines of these outputs, such as a diff. If a secret is wrapped there, its share of each
   * line is masked too, however short.
   */
  within(...outputs: readonly string[]): Masker {
    const shares = new Map<string, string>();
    for (const output of outputs) {
      for (const { name, from, to } of this.find(output)) {
        const lines = output.slice(from, to).split('\n');
        if (lines.length > 1) for (const line of lines) shares.set(line.trim(), name);
      }
    }
    shares.delete('');
    if (shares.size === 0) return this;
    const masker = new Masker();
    masker.#finders.push((text) => this.find(text), tinyShares(shares));
    for (const [share, name] of shares) masker.#needles.push(...wholeNeedlesOf(name, share));
    return masker;
  }

  /** Positions of secrets in order, without overlaps. */
  find(text: string): readonly Found[] {
    if (this.isEmpty || text === '') return [];
    this.#index ??= new SubstringIndex(this.#needles);
    return merge(this.#finders.flatMap((find) => find(text)).concat(findPieces(text, this.#index)));
  }

  /** Replaces every form of every secret by `[secret NAME]`. */
  mask(text: string): string {
    const found = this.find(text);
    if (found.length === 0) return text;
    let masked = '';
    let at = 0;
    for (const { name, from, to } of found) {
      masked += text.slice(at, from) + this.#label(name);
      at = to;
    }
    return masked + text.slice(at);
  }

  /** The replacement must not contain a secret itself. */
  #label(name: string): string {
    const labels = [...(name === '' ? [] : [`[secret ${name}]`]), '[secret]', '[masked]'];
    const label =
      this.#labels.get(name) ?? labels.find((each) => this.find(each).length === 0) ?? '•••';
    this.#labels.set(name, label);
    return label;
  }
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

/** Shares that are too short to search for count where they are the whole text, or a whole quotation in a message. */
function tinyShares(shares: ReadonlyMap<string, string>): Finder {
  const longest = 2 * shortestPiece;
  const alone = new RegExp(`(?<=^|\`)[ \\t]*([^\\s\`]{1,${longest}})(?=$|\`)`, 'g');
  return (text) =>
    [...text.matchAll(alone)].flatMap(({ index, 0: match, 1: share = '' }) => {
      const name = shares.get(share);
      const to = index + match.length;
      return name === undefined ? [] : [{ name, from: to - share.length, to }];
    });
}

/** Merges overlapping and adjacent positions. */
function merge(found: readonly Found[]): readonly Found[] {
  const merged: Found[] = [];
  for (const next of found.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    const last = merged.at(-1);
    if (last === undefined || next.from > last.to) merged.push(next);
    else if (next.to > last.to) merged[merged.length - 1] = { ...last, to: next.to };
  }
  return merged;
}
