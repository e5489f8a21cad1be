// Makes steps of the commands that an alert's page has within its sentences, if they certainly only read.
import { certainlyOnlyReads } from '../../check/changes/certain-reads.ts';
import { readOnlyRisk } from './page.ts';
import { Placeholders } from './placeholders.ts';

/** The marker of a list item, as in `  - ` or `1. `. */
const listMarker = /^ *(?:[-*+]|\d+[.)]) +/;
const codeSpan = /(?<!`)`([^`]+)`(?!`)/g;

/** `lines` are text between two fenced blocks. Each step is put below the paragraph or list item that has its command. */
export function liftInlineCommands(lines: readonly string[], placeholders: Placeholders) {
  const lifted: string[] = [];
  let steps = 0;
  let isInComment = false;
  for (const paragraph of splitParagraphs(lines)) {
    const [first = ''] = paragraph;
    const text = paragraph.join('\n');
    const indent = ' '.repeat(listMarker.exec(first)?.[0].length ?? 0);
    // Headings, tables, quotes, HTML and indented code cannot simply be followed by a block.
    const isProse =
      !isInComment && (indent !== '' || /^[^\s#|<>]/.test(first)) && !text.includes('<!--');
    if (/<!--|-->/.test(text)) isInComment = text.lastIndexOf('<!--') > text.lastIndexOf('-->');
    const commands = isProse
      ? Array.from(text.matchAll(codeSpan), ([, code = '']) => code).filter(isStep)
      : [];
    lifted.push(
      ...(commands.length === 1 ? withoutClosingCommand(text, commands[0]) : text).split('\n'),
    );
    for (const command of commands) {
      const block = [`\`\`\`bash ${readOnlyRisk}`, ...placeholders.replace([command]).lines, '```'];
      lifted.push('', ...block.map((line) => indent + line), '');
    }
    steps += commands.length;
  }
  return { lines: lifted, steps };
}

/** An empty line is a paragraph of its own, so that the text can be joined again. */
function splitParagraphs(lines: readonly string[]): readonly (readonly string[])[] {
  const paragraphs: string[][] = [];
  for (const line of lines) {
    const open = paragraphs.at(-1);
    const isBoundary = (text: string) => text.trim() === '' || text.startsWith('#');
    if (open && !isBoundary(open[0] ?? '') && !isBoundary(line) && !listMarker.test(line))
      open.push(line);
    else paragraphs.push([line]);
  }
  return paragraphs;
}

/** A program's name, with one more word at most, is usually a mention and not a command. */
function isStep(code: string): boolean {
  if (code.includes('\n') || code.trim().split(/\s+/).length < 3) return false;
  return certainlyOnlyReads(new Placeholders('').replace([code]).lines.join('\n'));
}

/** A sentence that ends with its command introduces the block instead of repeating it. */
function withoutClosingCommand(text: string, command = ''): string {
  const sentence = text.trimEnd().replace(/\.$/, '');
  if (!sentence.endsWith(`\`${command}\``)) return text;
  const start = sentence.slice(0, -command.length - 2).trimEnd();
  return /\w:?$/.test(start) && start.includes(' ') ? `${start.replace(/:$/, '')}:` : text;
}
