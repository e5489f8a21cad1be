// The admonitions and tabs of MkDocs. Their content is indented, so plain Markdown takes it for code.
import { findFencedLines, indentOf, type Line, outdent, replaceLine } from '../lines.ts';
import { openAside } from './asides.ts';

/** Matches `!!! tip`, `???+ note inline "Title"` and `!!! warning Title`. */
const admonition = /^\s*(?:!!!|\?\?\?\+?) *([\w-]+)(?: inline(?: end)?)?(?: +"?(.*?)"?)?\s*$/;
/** Matches `=== "Debian"`. With `===!`, a new group of tabs begins. */
const tab = /^\s*===([!+]*) +["'](.*)["']\s*$/;

const opensBox = ({ text }: Line): boolean => admonition.test(text) || tab.test(text);

export function convertMkdocs(body: readonly Line[]): readonly Line[] {
  if (!body.some(opensBox)) return body;
  const converted = convertOutermost(body);
  // Markdown sees the blocks of a box only after the box has lost its indentation.
  return converted.length === body.length ? body : convertMkdocs(converted);
}

function convertOutermost(body: readonly Line[]): readonly Line[] {
  const fenced = findFencedLines(body);
  const converted: (readonly Line[])[] = [];
  let followsTab = false;
  for (let index = 0; index < body.length; index++) {
    const line = body[index] as Line;
    if (fenced.has(index) || !opensBox(line)) {
      converted.push([line]);
      followsTab &&= line.text.trim() === '';
      continue;
    }
    const content = readContent(line, body.slice(index + 1));
    const isTab = tab.test(line.text);
    converted.push(isTab ? writeTab(line, content, followsTab) : writeAside(line, content));
    followsTab = isTab;
    index += content.length;
  }
  return converted.flat();
}

function readContent({ text: opening }: Line, below: readonly Line[]): readonly Line[] {
  const { length: depth } = indentOf(opening);
  const end = below.findIndex(({ text }) => text.trim() !== '' && indentOf(text).length <= depth);
  const content = end < 0 ? below : below.slice(0, end);
  return content.slice(0, content.findLastIndex(({ text }) => text.trim() !== '') + 1).map(outdent);
}

function writeAside(line: Line, content: readonly Line[]): readonly Line[] {
  const [, kind = '', title] = admonition.exec(line.text) ?? [];
  const indent = indentOf(line.text);
  // An aside needs more colons than those within it.
  const fence = ':'.repeat(3 + content.filter(({ text }) => admonition.test(text)).length);
  return [
    ...replaceLine(line, [indent + openAside(kind, title, fence), '']),
    ...content,
    ...replaceLine(line, ['', indent + fence]),
  ];
}

function writeTab(line: Line, content: readonly Line[], followsTab: boolean): readonly Line[] {
  const [, marks = '', title] = tab.exec(line.text) ?? [];
  const isAlternative = followsTab && !marks.includes('!');
  return [
    ...replaceLine(line, [`${indentOf(line.text)}**${title}**`, '']),
    ...(isAlternative ? content.map((each) => ({ ...each, isAlternative })) : content),
  ];
}
