// An expected line of cram, prysk or scrut with its mark, such as `(re)` or `(glob+)`, in the words of this format.
import { escapeBrackets, literalLine } from './page.ts';

export interface ExpectedLine {
  readonly text: string;
  /** Why it says less than before. */
  readonly note?: string;
}

const marked = /^(.*) \((re|regex|glob|gl|esc|escaped|equal|eq|no-eol)?([*+?])?\)$/;

export function readExpectedLine(line: string): ExpectedLine {
  if (/ \((?:esc|escaped)\) \((?:re|regex|glob|gl)\S?\)$/.test(line))
    return { text: '<any>', note: `\`${line}\` became \`<any>\`, which matches any text` };
  const [, text = '', kind = 'equal', times] = marked.exec(line) ?? [];
  if (
    !marked.test(line) ||
    (kind === 'equal' && times === undefined && !/ \((?:equal|eq)\)$/.test(line))
  )
    return { text: literalLine(line) };
  if (times !== undefined)
    return { text: '...', note: `\`${line}\` became \`...\`, which matches any lines` };
  switch (kind) {
    case 're':
    case 'regex':
      return fromRegex(text, line);
    case 'glob':
    case 'gl':
      return fromGlob(text, line);
    case 'esc':
    case 'escaped':
      return fromEscaped(text, line);
    default:
      return { text: literalLine(text) };
  }
}

function fromGlob(text: string, line: string): ExpectedLine {
  const pieces = text.split(/(\\[*?\\]|[*?])/);
  return {
    text: pieces
      .map((piece) => {
        if (piece === '*' || piece === '?') return '<any>';
        return escapeBrackets(piece.replace(/^\\([*?\\])$/, '$1'));
      })
      .join(''),
    ...(pieces.includes('?') && {
      note: `\`?\` in \`${line}\` became \`<any>\`, which matches text of any length`,
    }),
  };
}

/** Simple expressions have a placeholder that says the same. */
function fromRegex(text: string, line: string): ExpectedLine {
  const pieces = text
    .replace(/^\^/, '')
    .replace(/\$$/, '')
    .split(/(\.[*+]\??|\\d\+|\[0-9\]\+|\\[^\w\s])/);
  const read = pieces.map((piece) => {
    if (/^\.[*+]/.test(piece)) return '<any>';
    if (piece === '\\d+' || piece === '[0-9]+') return '<integer>';
    if (/^\\[^\w\s]$/.test(piece)) return escapeBrackets(piece.slice(1));
    return /[[\](){}*+?|^$\\.]/.test(piece) ? undefined : escapeBrackets(piece);
  });
  if (!read.includes(undefined)) return { text: read.join('') };
  return { text: '<any>', note: `\`${line}\` became \`<any>\`, which matches any text` };
}

function fromEscaped(text: string, line: string): ExpectedLine {
  const printable = /\\(\\|t|x[2-6][\da-f]|x7[\da-e])/g;
  const plain = text.replaceAll(printable, (_, code: string) => {
    if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    return code === 't' ? '\t' : code;
  });
  if (!text.replaceAll(printable, '').includes('\\')) return { text: literalLine(plain) };
  return { text: '<any>', note: `\`${line}\` contains control characters and became \`<any>\`` };
}
