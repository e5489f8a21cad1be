import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** Blanks that the shell takes for letters, and characters without a width. Web pages and chat programs insert them. */
const invisible = /[\u00a0\u00ad\u1680\u2000-\u200d\u202f\u205f\u2060\u3000\ufeff]/u;
/** The blank is what the backslash quotes, so the command ends with the line. */
const brokenLine = /\\([ \t]+)$/;
const hereDocument = /<<-?\s*(['"]?)(\w+)\1/g;

/** What nobody can see on the page changes what the command does. */
export function* invisibleCharacter({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step } of scripts) {
    const delimiters = new Set([...step.code.matchAll(hereDocument)].map((found) => found[2]));
    let start = 0;
    for (const line of step.code.split('\n')) {
      const found = findIn(line, delimiters);
      if (found !== undefined) {
        const at = start + found.index;
        yield {
          code: 'check/invisible-character',
          span: codeSpan(lines, step, { start: at, end: at + found.length }),
          message: found.message,
          hint: found.hint,
        };
      }
      start += line.length + 1;
    }
  }
}

interface Found {
  readonly index: number;
  readonly length: number;
  readonly message: string;
  readonly hint: string;
}

function findIn(line: string, delimiters: ReadonlySet<string | undefined>): Found | undefined {
  const character = invisible.exec(line);
  if (character !== null) {
    const [text] = character;
    const code = (text.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    return {
      index: character.index,
      length: 1,
      message: `Unexpected invisible character U+${code} in a command, expected an ordinary space or nothing`,
      hint: 'type the line instead of copying it',
    };
  }
  const broken = brokenLine.exec(line);
  if (broken !== null) {
    return {
      index: broken.index,
      length: broken[0].length,
      message:
        'Unexpected blank after `\\`, expected the end of the line: the command would end here',
      hint: 'remove the blank, so that the command continues on the next line',
    };
  }
  const word = line.trim();
  if (!delimiters.has(word) || line.trimEnd() === line) return undefined;
  return {
    index: line.indexOf(word),
    length: line.length - line.indexOf(word),
    message: `Unexpected blank after \`${word}\`, expected the end of the line: the here-document would continue`,
    hint: 'remove the blank',
  };
}
