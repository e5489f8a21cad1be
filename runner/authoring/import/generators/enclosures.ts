// Marks the lines within constructs that were not converted. A site may hide their content, or show it as one of several.
import { findFencedLines, type Line } from '../lines.ts';

/** The start and the end of each construct. Both have the same name in their first group, if it has one. */
const constructs: readonly (readonly [RegExp, RegExp])[] = [
  // A shortcode of Hugo, and a tag of Liquid or Jinja.
  [/\{\{[<%] *([a-z][\w/-]*)(?!.*\/[>%]\}\})/g, /\{\{[<%] *\/ *([\w/-]+)/g],
  [/\{%-? *(?!end|raw)([a-z][\w-]*)/g, /\{%-? *(?:end|\/)([\w-]+)/g],
  // A component of MDX, and an element of HTML.
  [/<([A-Z][\w.]*|div|section|template)(?![^>]*\/>)(?=[\s>]|$)/g, /<\/([\w.]+)>/g],
  // A directive, and a block of MkDocs.
  [/^\s*:{3,} *[^\s:].*/g, /^\s*:{3,}\s*$/g],
  [/^\s*\/{3,} *\w.*/g, /^\s*\/{3,}\s*$/g],
  // The tabs of Docsify and of DocFX.
  [/<!-- *tabs:start/g, /<!-- *tabs:end/g],
  [/\]\(#tab\//g, /^(?:---|\*\*\*)\s*$|\]\(#tab\//g],
  // The comments of MDX and of Jinja.
  [/\{\/\*/g, /\*\/\}/g],
  [/^\s*\{#/g, /#\}/g],
];

/** Matches the start of what shows all of its content: an aside, `<Steps>`, and HTML that is neither hidden nor a tab. */
const transparent =
  /^\s*:{3,}(?:note|tip|caution|danger)\b|^<Steps\b|^<(?:div|section)\b(?![^>]*(?:tab(?!le)|hidden|none))/;

interface Opening {
  readonly name: string;
  readonly index: number;
  readonly label: string | undefined;
}

export function markEnclosures(body: readonly Line[]): readonly Line[] {
  const opens = ({ text }: Line) => constructs.some(([start]) => text.search(start) >= 0);
  if (!body.some(opens)) return body;
  const fenced = findFencedLines(body);
  const texts = body.map(({ text }, index) =>
    fenced.has(index) ? '' : text.replaceAll(/`[^`]*`/g, ''),
  );
  const labels = new Map(constructs.flatMap((construct) => [...findEnclosed(texts, construct)]));
  return body.map((line, index) => {
    const enclosure = labels.get(index);
    return enclosure === undefined ? line : { ...line, enclosure };
  });
}

/** Yields the index of each line within such a construct, with the text that opens it. */
function* findEnclosed(
  texts: readonly string[],
  [start, end]: readonly [RegExp, RegExp],
): Iterable<readonly [number, string]> {
  const open: Opening[] = [];
  for (const [index, text] of texts.entries()) {
    const marks = [
      ...Array.from(text.matchAll(end), (match) => ({ match, isEnd: true })),
      ...Array.from(text.matchAll(start), (match) => ({ match, isEnd: false })),
    ];
    for (const { match, isEnd } of marks.toSorted((a, b) => a.match.index - b.match.index)) {
      const [written, name = ''] = match;
      if (isEnd) yield* close(open, name, index);
      else if (transparent.test(text.slice(match.index)))
        open.push({ name, index, label: undefined });
      else open.push({ name, index, label: name || written.trim() });
    }
  }
}

function* close(open: Opening[], name: string, end: number): Iterable<readonly [number, string]> {
  const at = open.findLastIndex((opening) => opening.name === name);
  const [opening] = at < 0 ? [] : open.splice(at, 1);
  if (opening?.label === undefined) return;
  for (let index = opening.index + 1; index < end; index++) yield [index, opening.label];
}
