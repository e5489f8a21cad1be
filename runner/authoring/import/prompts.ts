// Splits a transcript at its prompts into commands and their output.
import { readCommands } from '../../page/check/shell/commands.ts';
import { indentOf } from './lines.ts';
import { Placeholders } from './placeholders.ts';

/** A command as a page shows it. */
export interface Shown {
  /** The comments above its prompt. */
  readonly comments: readonly string[];
  readonly code: readonly string[];
  readonly output: readonly string[];
  readonly line: number;
  /** Whether its prompt names a host. */
  readonly isRemote: boolean;
}

/** Matches `$ `, `ops@web-1:~$ ` and `[root@web-1 log]# `. A lone `# ` may also begin a comment, so it is no prompt. */
const prompt = /^\s*(?:\$|(\[?[\w.-]+@[\w.-]+(?:[: ][^\s$#\]]*)?\]?) ?[$#%]) +/;

/** Beyond this many lines, a command is taken to be unfinished. */
const longestCommand = 300;

export function isTranscript(lines: readonly string[]): boolean {
  return prompt.test(lines.find((text) => !isComment(text)) ?? '');
}

export function splitAtPrompts(lines: readonly string[], firstLine: number): readonly Shown[] {
  const indent = indentOf(lines.find((text) => prompt.test(text)) ?? '');
  // A prompt that is indented further is a part of the output, as in a program's help.
  const starts = lines.flatMap((text, index) =>
    prompt.test(text) && indentOf(text).length <= indent.length ? [index] : [],
  );
  let above = lines.slice(0, starts[0]);
  return starts.map((start, index) => {
    const own = removeIndent(lines.slice(start, starts[index + 1]), indent);
    const code = readCode(own);
    const rest = own.slice(code.length);
    // Comments directly above the next prompt belong to it.
    const isLast = index === starts.length - 1;
    const end = rest.findLastIndex((text) => (isLast ? text.trim() !== '' : !isComment(text))) + 1;
    const comments = above.map((text) => text.trim()).filter((text) => text !== '');
    above = rest.slice(end);
    const output = rest.slice(0, end);
    const isRemote = prompt.exec(own[0] ?? '')?.[1] !== undefined;
    const shown = { comments, code, output, line: firstLine + start, isRemote };
    return output.every(isComment) ? { ...shown, code: [...code, ...output], output: [] } : shown;
  });
}

/** Returns the lines of the command that begins in the first line, without prompts. */
function readCode([first = '', ...below]: readonly string[]): readonly string[] {
  const code = [first.replace(prompt, '')];
  // Below a line that ends in a backslash, `> file` may be a redirection.
  const hasSecondPrompt =
    /^>(?: |$)/.test(below[0] ?? '') &&
    !(/\\\s*$/.test(first) && /^> *[^\s-]\S*$/.test(below[0] ?? ''));
  for (const text of below.slice(0, longestCommand)) {
    if (hasSecondPrompt && /^>(?: |$)/.test(text)) code.push(text.slice(2));
    else if (isComplete(code)) break;
    else code.push(text);
  }
  return code;
}

/** Takes the indentation from all lines, unless one of them lacks it. */
export function removeIndent(lines: readonly string[], indent: string): readonly string[] {
  const isIndented = lines.every((text) => text.startsWith(indent) || text.trim() === '');
  return isIndented ? lines.map((text) => text.slice(indent.length)) : lines;
}

export function isComplete(code: readonly string[]): boolean {
  const { lines, isOpen } = new Placeholders('').replace(code);
  return (
    !isOpen &&
    !/(?:\\|\||&&)\s*$/.test(code.at(-1) ?? '') &&
    readCommands(lines.join('\n')).length > 0
  );
}

/** Whether the line is a comment, or empty. */
function isComment(text: string): boolean {
  return /^\s*(?:#|$)/.test(text);
}

/** Matches a comment such as `# Keep a copy`. No command that root types begins with such a word. */
const sentence = /^\s*#+ +[A-Z][a-z]*(?:[,.:]? |[.:]?$)/;

/** Whether a block that was not understood seems to begin with some other prompt, such as `# ` or `mysql> `. */
export function hasUnknownPrompt(lines: readonly string[]): boolean {
  const first = lines.find((text) => text.trim() !== '' && !sentence.test(text)) ?? '';
  return /^\s*(?:[#%>❯➜]|\S+(?: \S+)?[$#>]) +\S/.test(first);
}

/** Text that was copied from a web page often has no-break spaces, at which a shell does not split words. */
export function withPlainSpaces(line: string): string {
  return line.replaceAll(/("[^"]*"|'[^']*')|\u00a0/g, (_, quoted?: string) => quoted ?? ' ');
}
