// Finds and edits the tags of a finished page. It follows HTML's tokenizer, but builds no tree, which would take a third
// of the site's build: https://html.spec.whatwg.org/multipage/parsing.html#tokenization
import { rehype } from 'rehype';

export interface Tag {
  /** In lower case, and with a slash before it for an end tag. */
  readonly name: string;
  /** The whole tag, as the page has it. */
  readonly source: string;
  readonly start: number;
  readonly end: number;
  /** The text inside a `script` or a `style`. */
  readonly text?: string;
}

/** Replaces a part of a page. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Matches a comment, or a tag such as `<a title="1 > 0" hidden>`, whose name it captures. */
const commentOrTag =
  /<!--(?:-?>|.*?--!?>)|<(\/?[a-z][^\s/>]*)(?=[\s/>])[^>=]*(?:=\s*(?:"[^"]*"|'[^']*'|(?!["'\s])[^\s>]*(?=[\s>]))[^>=]*)*>/gis;

/** Matches an attribute such as `title="1 > 0"`, and captures its name and each form of its value. */
const attribute = /(?<=[\s/"'])([^\s/>=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]*)))?/g;

/** Inside these, a `<` is text, unless they are part of an SVG image. */
const textElements = new Set(['script', 'style', 'textarea', 'title', 'iframe']);

export function listTags(html: string): readonly Tag[] {
  const tags: Tag[] = [];
  const pattern = new RegExp(commentOrTag);
  let svgDepth = 0;
  for (let match = pattern.exec(html); match !== null; match = pattern.exec(html)) {
    const name = match[1]?.toLowerCase();
    if (name === undefined) continue;
    const tag = { name, source: match[0], start: match.index, end: pattern.lastIndex };
    const isEmptyInSvg = (svgDepth > 0 || name === 'svg') && tag.source.endsWith('/>');
    if (name === 'svg' && !isEmptyInSvg) svgDepth += 1;
    if (name === '/svg' && svgDepth > 0) svgDepth -= 1;
    if (!textElements.has(name) || isEmptyInSvg) {
      tags.push(tag);
      continue;
    }
    pattern.lastIndex = findEndOfText(html, tag);
    tags.push({ ...tag, text: readText(html.slice(tag.end, pattern.lastIndex), svgDepth > 0) });
  }
  return tags;
}

function findEndOfText(html: string, { name, end }: Tag): number {
  const endTag = new RegExp(`</${name}[\\s/>]`, 'gi');
  endTag.lastIndex = end;
  return endTag.exec(html)?.index ?? html.length;
}

/** Returns the start tag at that index, its end tag, and all between them. An element without an end tag is one tag. */
export function sliceElement(tags: readonly Tag[], index: number): readonly Tag[] {
  const name = tags[index]?.name;
  let depth = 0;
  for (let at = index; at < tags.length; at += 1) {
    if (tags[at]?.name === name) depth += 1;
    if (tags[at]?.name === `/${name}`) depth -= 1;
    if (depth === 0) return tags.slice(index, at + 1);
  }
  return tags.slice(index, index + 1);
}

/** Returns the `main` element of a page, or no tags if it has none. */
export function sliceMain(tags: readonly Tag[]): readonly Tag[] {
  const index = tags.findIndex(({ name }) => name === 'main');
  return index === -1 ? [] : sliceElement(tags, index);
}

/** Returns the value as a browser reads it, and the place of the whole attribute in the page. `name` is in lower case. */
export function findAttribute({ source, start }: Tag, name: string) {
  if (!source.toLowerCase().includes(name)) return undefined;
  for (const match of source.matchAll(attribute)) {
    if (match[1]?.toLowerCase() !== name) continue;
    const value = decodeValue(match[2] ?? match[3] ?? match[4] ?? '');
    return { value, start: start + match.index, end: start + match.index + match[0].length };
  }
  return undefined;
}

export function hasClass(tag: Tag, name: string): boolean {
  return findAttribute(tag, 'class')?.value.split(/\s+/).includes(name) ?? false;
}

/** The edits must not overlap. */
export function applyEdits(html: string, edits: readonly Edit[]): string {
  let result = '';
  let done = 0;
  for (const { start, end, text } of edits.toSorted((left, right) => left.start - right.start)) {
    result += html.slice(done, start) + text;
    done = end;
  }
  return result + html.slice(done);
}

function normalizeLines(text: string): string {
  return text.replaceAll(/\r\n?/g, '\n');
}

const fragments = rehype().data('settings', { fragment: true });

/** Few values have a character reference, so a whole parser can read those. */
function decodeValue(value: string): string {
  if (!value.includes('&')) return normalizeLines(value);
  const [element] = fragments.parse(`<a title="${value.replaceAll('"', '&quot;')}">`).children;
  return element?.type === 'element' ? String(element.properties['title']) : value;
}

/** Only an SVG image has character references in its scripts and styles. */
function readText(text: string, isInSvg: boolean): string {
  if (!isInSvg) return normalizeLines(text);
  const [svg] = fragments.parse(`<svg>${text}`).children;
  const [first] = svg?.type === 'element' ? svg.children : [];
  return first?.type === 'text' ? first.value : '';
}
