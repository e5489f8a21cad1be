// Words that site generators put on a code block. They say how the block looks, so a step ignores them.

/** Of Expressive Code, Docusaurus, VitePress, MkDocs, Hugo, Prism, Shiki, pandoc and Twoslash. */
const names: ReadonlySet<string> = new Set([
  'add',
  'caption',
  'class',
  'collapse',
  'copy',
  'del',
  'diff',
  'expandable',
  'file',
  'filename',
  'focus',
  'frame',
  'hangingIndent',
  'highlight',
  'hl_lines',
  'icon',
  'ins',
  'label',
  'lineNos',
  'lineNumbers',
  'line-numbers',
  'linenos',
  'linenostart',
  'linenums',
  'live',
  'mark',
  'noCopy',
  'noLineNumbers',
  'no-copy',
  'no-line-numbers',
  'numberLines',
  'preserveIndent',
  'remove',
  'showLineNumbers',
  'startFrom',
  'startLineNumber',
  'theme',
  'title',
  'twoslash',
  'wordWrap',
  'wrap',
]);

/** Line ranges `{1,3-5}`, marked text `"…"` and `/…/`. */
const marks = /(?<=^|\s)(?:\{[\d\s,-]*\}|"[^"]*"|\/[^/\s]+\/)(?=\s|$)/g;
/** Attributes in the way of pandoc: `{.bash .numberLines startFrom="7"}`. */
const braces = /^([ \t]*)\{([ \t]*)\.([^\s}]+)([^}]*)\}/;

/** `title`, `title="x"`, `ins={2-3}`. */
export function isSiteWord(word: string): boolean {
  return names.has(word.replace(/[=:].*$/s, ''));
}

/** The info string without marks, braces and classes. Blanks take their place, so that columns stay right. */
export function plainInfo(info: string): string {
  const blank = (text: string): string => ' '.repeat(text.length);
  return info
    .replace(
      braces,
      (_all, before: string, gap: string, language: string, rest: string) =>
        `${before} ${gap} ${language}${rest.replaceAll(/(?<=\s)[.#][^\s}]+/g, blank)} `,
    )
    .replaceAll(marks, blank);
}
