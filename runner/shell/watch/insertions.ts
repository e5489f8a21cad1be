// Writes checks into the text of a step, so that bash still reads the step's own words as it would without them.
import { endOfCall } from './calls.ts';

export interface Insertion {
  /** The offset in the step's code. */
  readonly at: number;
  readonly text: string;
}

/** Matches the `}` of `fi }`, and the `do` of `while (( … )) do`. */
const reservedWord = /^(?:[ \t]|\\\n)*(?:\}|do|done|then|else|elif|fi|esac)(?![^\s;&|()<>`'])/;

/** Insertions at one offset keep their order. */
export function writeInsertions(code: string, insertions: readonly Insertion[]): string {
  const places = Map.groupBy(
    insertions.toSorted((one, other) => one.at - other.at),
    ({ at }) => at,
  );
  let result = '';
  let done = 0;
  for (const [at, group] of places) {
    const text = group.map((each) => each.text).join('');
    result += code.slice(done, at) + separate(text, code.slice(at));
    done = at;
  }
  return result + code.slice(done);
}

/** Returns the inserted text with the separators that it needs before `rest`. */
function separate(text: string, rest: string): string {
  // A parenthesis needs no blank before it, as in `if(…)`, but a brace does.
  if (text.startsWith('{') && rest.startsWith('(')) return ` ${text}`;
  if (!reservedWord.test(rest)) return text;
  // A reserved word may follow a compound command at once, but not the redirection of a check.
  return text.endsWith(endOfCall) ? `${text}; ` : `${text} `;
}
