// Makes the links and images of a collection lead to its files, wherever it is published.
import { posix } from 'node:path';
import { unescape as decode } from 'node:querystring';
import type { Definition, Image, Link } from 'mdast';
import { visit } from 'unist-util-visit';
import type { CollectedPage, Collection } from './collection.ts';
import { findFencedLines, joinLines, type Line, parseBody } from './lines.ts';
import type { ImportNote } from './page.ts';

/** `{{< ref "disk.md#full" >}}`, the same with `relref` or `%`, and `{% link _docs/disk.md %}`. */
const generatorLink = /\{\{[<%] *(?:rel)?ref +"?([^"\s]+)"? *[>%]\}\}|\{% *link +(\S+) *%\}/g;
/** An address with a setting of the site in it, such as `/docs/{{< param version >}}/tuning`. */
const linkWithSetting = /(?<=\]\(|\]: +)\/[\w./-]*\{\{[<%] *param [^{}]*[>%]\}\}(\/[\w./#-]*)/g;

/** A file that is imported alone has no `place`, and keeps its links. No line is added or removed. */
export function convertLinks(
  body: readonly Line[],
  place: CollectedPage | undefined,
  notes: ImportNote[],
): readonly Line[] {
  if (place === undefined) return body;
  const { name, collection } = place;
  const lines = convertGeneratorLinks(body, name, collection);
  const tree = parseBody(lines);
  let text = joinLines(lines);
  const imageLabels = new Set<string>();
  visit(tree, 'imageReference', ({ identifier }) => void imageLabels.add(identifier));
  const nodes: (Definition | Image | Link)[] = [];
  visit(tree, (node) => void ('url' in node && isInSite(node.url) && nodes.push(node)));
  const edits = nodes.flatMap((node) => {
    const isImage =
      node.type === 'image' || (node.type === 'definition' && imageLabels.has(node.identifier));
    const url = isImage
      ? findImage(node.url, name, collection)
      : findLink(node.url, name, collection);
    if (url === undefined) {
      const line = lines[(node.position?.start.line ?? 1) - 1]?.origin ?? 1;
      const message = `\`${node.url}\` is not among the imported files: correct the address, or put the file into \`public/\``;
      notes.push({ line, message });
    }
    // Astro builds no site that lacks an image, unless the address of the image begins at the root.
    const fallback = isImage ? posix.join('/', node.url) : node.url;
    return editAddress(node, url ?? fallback, text);
  });
  for (const { start, end, url } of edits.toSorted((a, b) => b.start - a.start))
    text = text.slice(0, start) + url + text.slice(end);
  const texts = text.split('\n');
  return lines.map((line, index) => ({ ...line, text: texts[index] ?? '' }));
}

function convertGeneratorLinks(
  body: readonly Line[],
  name: string,
  collection: Collection,
): readonly Line[] {
  if (!body.some(({ text }) => /\{[{%]/.test(text))) return body;
  const fenced = findFencedLines(body);
  // These generators also accept a name that only one file has.
  const convert = (whole: string, written: string): string => {
    const [path, rest] = splitAddress(written);
    if (path === '') return rest;
    const target = collection.find(name, path) ?? collection.findByName(path);
    return target === undefined ? whole : writeAddress(name, target) + rest;
  };
  return body.map((line, index) => {
    if (fenced.has(index)) return line;
    const text = line.text
      .replaceAll(generatorLink, (whole, hugo, jekyll) => convert(whole, hugo ?? jekyll))
      .replaceAll(linkWithSetting, convert);
    return { ...line, text };
  });
}

/** Not an anchor in the same page, another site, a footnote's text, or a template. */
function isInSite(url: string): boolean {
  return !/^(?:[a-z][\w+.-]*:|\/\/|[?#]|$)|\{\{/i.test(url);
}

function findLink(url: string, name: string, collection: Collection): string | undefined {
  const [path, rest] = splitAddress(url);
  const target = collection.find(name, path);
  if (target === undefined) return undefined;
  return posix.join(posix.dirname(name), path) === target ? url : writeAddress(name, target) + rest;
}

function findImage(url: string, name: string, collection: Collection): string | undefined {
  const [path] = splitAddress(url);
  const target = collection.find(name, path) ?? collection.findByName(path);
  if (target === undefined) return undefined;
  // Astro takes an anchor or a query for a part of the file's name.
  return posix.join(posix.dirname(name), decode(url)) === target ? url : writeAddress(name, target);
}

/** Returns the decoded path, and its query and anchor. */
function splitAddress(url: string): readonly [string, string] {
  const [, path = '', rest = ''] = /^([^?#]*)(.*)$/s.exec(url) ?? [];
  return [decode(path), rest];
}

function writeAddress(from: string, target: string): string {
  const relative = posix.relative(posix.dirname(from), target);
  const escaped = encodeURI(relative).replaceAll('(', '%28').replaceAll(')', '%29');
  return relative.startsWith('../') ? escaped : `./${escaped}`;
}

function editAddress(node: Definition | Image | Link, url: string, text: string) {
  const { start, end } = node.position ?? {};
  const source = text.slice(start?.offset, end?.offset);
  const opening = node.type === 'definition' ? source.indexOf(']:') : source.lastIndexOf('](');
  const at = source.indexOf(node.url, opening);
  if (url === node.url || at < 0) return [];
  const offset = (start?.offset ?? 0) + at;
  return [{ start: offset, end: offset + node.url.length, url }];
}
