// Puts the variables of a run in the place of their values, in a command that was typed and in its output.
import { parse, type Word } from 'unbash';
import { isOmission } from '../../incident/screens/shorten.ts';
import { hasMask } from '../../mask/secrets.ts';
import { listNodes } from '../../page/bash/tree.ts';
import { escapeBrackets, literalLine } from './page.ts';

type Values = Readonly<Record<string, string>>;

/** A shorter value, such as `1`, turns up by chance. */
const shortestValue = 3;

/** Matches `[masked]`, `[secret]` and `[secret TOKEN]`. */
const mask = /\[(?:masked|secret(?: \w+)?)\]/g;

export class RunValues {
  /** By name, the first value of each variable that the draft uses. */
  readonly used = new Map<string, string>();

  use(name: string, values: Values): void {
    const value = values[name];
    if (value !== undefined && !this.used.has(name)) this.used.set(name, value);
  }

  /** It changes only arguments whose meaning stays the same in double quotes. */
  nameInCommand(code: string, values: Values): string {
    const words = listNodes(parse(code))
      .flatMap((node) => (node.type === 'Command' ? node.args : []))
      // The words of a substitution in backticks have positions of their own.
      .filter((word) => word.type === 'Word' && code.slice(word.pos, word.end) === word.text)
      .toSorted((one, other) => other.pos - one.pos);
    let named = code;
    for (const word of words) {
      const text = readPlainText(word);
      if (text === undefined) continue;
      const pieces = this.#split(text, values);
      if (pieces.length === 1) continue;
      const inner = pieces.map((piece, at) => (at % 2 === 0 ? piece : `$${piece}`)).join('');
      named = `${named.slice(0, word.pos)}"${inner}"${named.slice(word.end)}`;
    }
    return named;
  }

  /** Returns the variables whose values are still in a command, because they are short or stand where a shell expands them. */
  listLiterals(code: string, values: Values): readonly (readonly [name: string, value: string])[] {
    return Object.entries(values).filter(
      ([name, value]) => isVariable(name) && value !== '' && findWords([value]).test(code),
    );
  }

  writeSample(line: string, values: Values): string {
    if (isOmission(line)) return '...';
    const write = (text: string, isFirst: boolean) =>
      (isFirst ? literalLine(text) : escapeBrackets(text)).replaceAll(mask, '<any>');
    return this.#split(line, values)
      .map((piece, at) => (at % 2 === 0 ? write(piece, at === 0) : `<$${piece}>`))
      .join('');
  }

  /** Returns text and names in turn. */
  #split(text: string, values: Values): readonly string[] {
    const known = Object.entries(values)
      .filter(([name, value]) => isVariable(name) && value.length >= shortestValue)
      .filter(([name, value]) => !hasMask(value) && (this.used.get(name) ?? value) === value)
      .toSorted(([, one], [, other]) => other.length - one.length);
    if (known.length === 0) return [text];
    const pieces = text.split(findWords(known.map(([, value]) => value)));
    return pieces.map((piece, at) => {
      const [name = ''] = at % 2 === 0 ? [] : (known.find(([, value]) => value === piece) ?? []);
      this.use(name, values);
      return name || piece;
    });
  }
}

function isVariable(name: string): boolean {
  return /^[A-Z][A-Z\d_]*$/.test(name);
}

/** A value counts only as a whole word, so `db-1` is not found in `db-10`. */
function findWords(values: readonly string[]): RegExp {
  const any = values.map((value) => RegExp.escape(value)).join('|');
  return new RegExp(`(?<![\\w\\\\-]|\\w\\.)(${any})(?![\\w-]|\\.\\d)`);
}

/** Returns the text of a word that is plain, or in one pair of quotes, and that has nothing which the shell expands. */
function readPlainText({ text }: Pick<Word, 'text'>): string | undefined {
  const found = /^(?:([\w@%+=:,./-]+)|'([^'"$`\\!]*)'|"([^"$`\\!]*)")$/.exec(text);
  return found ? (found[1] ?? found[2] ?? found[3]) : undefined;
}
