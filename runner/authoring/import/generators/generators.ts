// Turns the Markdown of MkDocs, Hugo and Docusaurus into that of Starlight, in which the runner sees every block.
import { visit } from 'unist-util-visit';
import {
  findFencedLines,
  indentOf,
  type Line,
  outdent,
  parseBody,
  rangeOf,
  replaceLine,
} from '../lines.ts';
import { openAside } from './asides.ts';
import { markEnclosures } from './enclosures.ts';
import { convertMkdocs } from './mkdocs.ts';
import { convertTags } from './tags.ts';

/** `body` has no front matter. */
export function convertGenerators(body: readonly Line[]): readonly Line[] {
  return markEnclosures(convertLines(revealFences(convertTags(convertMkdocs(body)))));
}

const fence = /^\s*(?:```|~~~|:::)/;
/** Matches the start of HTML that goes on after an empty line, such as a comment. */
const rawHtml = /^\s*<(?:[!?]|pre|script|style|textarea)/i;

/** These generators find a fence that is indented too far, or stands directly below HTML. Plain Markdown does not. */
function revealFences(body: readonly Line[]): readonly Line[] {
  const changed = new Map<number, readonly Line[]>();
  visit(parseBody(body), ['code', 'html'], (node) => {
    const { start, end } = rangeOf(node);
    const lines = body.slice(start, end);
    const at = lines.findIndex(({ text }) => fence.test(text));
    const first = lines[at];
    if (first === undefined) return;
    if (node.type === 'html' && at > 0 && !rawHtml.test(node.value))
      changed.set(start + at, replaceLine(first, ['', first.text]));
    if (node.type === 'code' && node.data?.fences === undefined)
      for (const [index, line] of lines.entries()) changed.set(start + index, [outdent(line)]);
  });
  if (changed.size === 0) return body;
  return revealFences(body.flatMap((line, index) => changed.get(index) ?? line));
}

/** For each form of one line, what takes its place. */
const lineForms: readonly (readonly [RegExp, (...groups: string[]) => readonly string[]])[] = [
  // An admonition of Docusaurus, such as `:::warning Read this first`.
  [
    /^(:{3,}) ?(note|tip|info|warning|caution|danger|important)(?:\[(.*)\]| +([^{].*))?$/i,
    (colons, kind, label, title) => [openAside(kind, label || title, colons)],
  ],
  // A heading with its own anchor, such as `## Steps {#steps}`.
  [
    /^(#{1,6} .*?) *\{:? *#([\w.:-]+) *\}$/,
    (heading, anchor) => [`<a id="${anchor}"></a>`, '', heading],
  ],
  // An import and a comment of MDX.
  [/^import (?:[\w\s{},*]+ from )?["'][^"']+["'];?$/, () => []],
  [/^\{\/\*(.*)\*\/\}$/, (comment) => [`<!--${comment}-->`]],
];

function convertLines(body: readonly Line[]): readonly Line[] {
  const findForm = (text: string) => lineForms.find(([form]) => form.test(text.trim()));
  if (!body.some(({ text }) => findForm(text))) return body;
  const fenced = findFencedLines(body);
  return body.flatMap((line, index) => {
    const [form, write] = findForm(line.text) ?? [];
    const indent = indentOf(line.text);
    // Indented code may show any of these forms, but an aside is also indented in a list.
    const mayBeCode = indent.length > 3 && !line.text.includes(':::');
    if (form === undefined || write === undefined || fenced.has(index) || mayBeCode) return line;
    const groups = (form.exec(line.text.trim()) ?? []).slice(1).map((group) => group ?? '');
    return replaceLine(
      line,
      write(...groups).map((text) => text && indent + text),
    );
  });
}

/** The start of a shortcode, tag, component or snippet, as in `{{< toc >}}`, `{% include a.html %}`, `<%= partial 'a' %>` or `<DocCardList />`. */
const leftover =
  /\{\{[<%] *([a-z][\w-]*)|\{% *(?!end|raw)([a-z]\w*)|^\s*<([A-Z][a-z]\w*)(?: +\w+=| *\/>)|^\s*(--8<--)|(?<!`)<%[=-]? *(?!end\b)([a-z][\w.]*)/;

/** Returns the lines that still need their own site generator, with the name of what they call. */
export function listLeftovers(body: readonly Line[]): readonly (readonly [Line, string])[] {
  if (!body.some(({ text }) => leftover.test(text))) return [];
  const fenced = findFencedLines(body);
  return body.flatMap((line, index) => {
    const name = leftover.exec(line.text)?.slice(1).find(Boolean);
    return name === undefined || fenced.has(index) ? [] : [[line, name] as const];
  });
}
