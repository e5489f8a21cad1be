// Shows the Markdown of an incident's log as a list, so that a reader sees just what they would copy. All of it stays text.
import { element } from '../dom.ts';

/** Code between equally many backticks, or a link, of which only the text is shown. */
const markup = /(`+) ?(.*?) ?\1(?!`)|\[(.*?)\]\([^)\s]*\)/g;
/** A fenced block that is indented below an item. */
const block = /^ {2}(`{3,})\w*\n([\s\S]*?)\n {2}\1$/gm;

export function drawLog(markdown: string): readonly HTMLElement[] {
  const [, ...items] = markdown.split(/^- /m);
  return items.map((item) => {
    const [line = ''] = item.split('\n', 1);
    const blocks = Array.from(item.matchAll(block), ([, , text = '']) =>
      element('pre', {}, text.replaceAll(/^ {2}/gm, '')),
    );
    return element('li', {}, ...drawLine(line), ...blocks);
  });
}

function drawLine(line: string): readonly (Node | string)[] {
  const parts: (Node | string)[] = [];
  let end = 0;
  for (const { 0: whole, 2: code, 3: title = '', index } of line.matchAll(markup)) {
    parts.push(
      line.slice(end, index),
      code === undefined ? element('strong', {}, title) : element('code', {}, code),
    );
    end = index + whole.length;
  }
  return [...parts, line.slice(end)];
}
