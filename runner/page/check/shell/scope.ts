// What earlier commands of a page have told its shell: variables, functions, aliases and the folder.
import type { ShellCommand } from './commands.ts';
import type { ShellExpansion, ShellWord } from './word.ts';

/** `scratch`: made by a `mktemp` of the page. `start`: relative to the folder in which the run began. */
export type PathKind = 'scratch' | 'device' | 'temporary' | 'start' | 'system';

/** Longer values are treated as unknown, so that `A=$A$A` cannot exhaust the memory. */
const longestValue = 20_000;

export class Scope {
  functions = new Map<string, readonly ShellCommand[]>();
  aliases = new Map<string, ShellWord>();
  variables = new Map<string, ShellWord>();
  /** `$1`, `$2` and so on. Undefined: not known. */
  positionals: readonly ShellWord[] | undefined;
  folder: PathKind = 'start';

  /** For another shell, whose assignments do not come back. */
  fork(): Scope {
    const copy = new Scope();
    copy.functions = new Map(this.functions);
    copy.aliases = new Map(this.aliases);
    copy.variables = new Map(this.variables);
    copy.folder = this.folder;
    return copy;
  }

  /** Takes a word `NAME=value`, and ignores any other. */
  assign(word: ShellWord): void {
    const [head, name, append] = /^([A-Za-z_]\w*)(\+?)=/.exec(word.text) ?? [];
    if (head === undefined || name === undefined) return;
    const value = this.fill(sliceWord(word, head.length));
    const before = append === '' ? undefined : this.variables.get(name);
    const whole = before === undefined ? value : joinWords([before, value], '');
    if (whole.text.length > longestValue) this.variables.delete(name);
    else this.variables.set(name, whole);
  }

  /** The words that a word stands for, as far as values are known. */
  expand(word: ShellWord): readonly ShellWord[] {
    const [only] = word.expansions;
    if (only?.start !== 0 || only.end !== word.text.length) return [this.fill(word)];
    if (only.name === '@' || only.name === '*') return this.positionals ?? [word];
    const filled = this.fill(word);
    const isArray = word.text.includes('[@]');
    if ((only.isQuoted && !isArray) || /\$\(|`/.test(filled.text)) return [filled];
    const pieces = filled.text.matchAll(isArray ? /[^\s()"']+/g : /\S+/g);
    return [...pieces].map(({ 0: text, index }) => sliceWord(filled, index, index + text.length));
  }

  /** The word with known values in the place of their variables. */
  fill(word: ShellWord): ShellWord {
    const pieces: ShellWord[] = [];
    let from = 0;
    for (const expansion of word.expansions) {
      const value = this.#valueOf(expansion, word.text.slice(expansion.start, expansion.end));
      if (value === undefined) continue;
      pieces.push(sliceWord(word, from, expansion.start), value);
      from = expansion.end;
    }
    if (pieces.length === 0) return word;
    const { text, expansions } = joinWords([...pieces, sliceWord(word, from)], '');
    return text.length > longestValue ? word : { ...word, text, expansions };
  }

  #valueOf({ name }: ShellExpansion, written: string): ShellWord | undefined {
    // `${A%/*}` and `${A@Q}` are not the value of `A`.
    if (!/^\$(?:[\w@*]+|\{[\w@*]+(?:\[@\]|:?[-?=].*)?\})$/s.test(written)) return undefined;
    if (name === '@' || name === '*') return this.positionals && joinWords(this.positionals, ' ');
    return /^\d+$/.test(name) ? this.positionals?.[Number(name) - 1] : this.variables.get(name);
  }
}

/** Where a path leads from a folder. Known values have been filled in. */
export function placeOf(path: string, folder: PathKind): PathKind {
  if (
    /^(?:-$|[<>]\(|\/dev\/(?:null|zero|tty|std(?:out|err)|fd\/\d+)$|\/dev\/(?:tcp|udp)\/)/.test(
      path,
    )
  )
    return 'device';
  if (/(?:^|\/)\.\.(?:\/|$)/.test(path)) return 'system';
  if (/^(?:\$\(|`)\s*mktemp\b/.test(path)) return 'scratch';
  if (/^(?:(?:\/var)?\/tmp|\$TMPDIR|\$\{TMPDIR[^}]*\})(?:\/|$)/.test(path)) return 'temporary';
  if (/^\$(?:PWD|\{PWD\})(?:\/|$)/.test(path)) return folder;
  return /^[/~$`]/.test(path) ? 'system' : folder;
}

export function sliceWord(word: ShellWord, from: number, to = word.text.length): ShellWord {
  const expansions = word.expansions
    .filter(({ start, end }) => start >= from && end <= to)
    .map((each) => ({ ...each, start: each.start - from, end: each.end - from }));
  return { ...word, text: word.text.slice(from, to), expansions };
}

export function joinWords(words: readonly ShellWord[], separator: string): ShellWord {
  let text = '';
  const expansions: ShellExpansion[] = [];
  for (const [index, word] of words.entries()) {
    if (index > 0) text += separator;
    for (const each of word.expansions)
      expansions.push({ ...each, start: each.start + text.length, end: each.end + text.length });
    text += word.text;
  }
  return { text, start: 0, end: 0, isQuoted: true, variables: [], expansions, scripts: [] };
}
