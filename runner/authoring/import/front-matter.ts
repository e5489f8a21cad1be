// The front matter of an imported Markdown page: its own, plus what a runbook and Starlight need.
import { slug } from 'github-slugger';
import { stringify } from 'yaml';
import { importedTag } from '../../model/imported.ts';
import { foreignFrontMatter } from '../../page/parse/foreign-front-matter.ts';
import { runbookFactsSchema } from '../../page/parse/front-matter.ts';
import { textOf } from '../../page/parse/markdown.ts';
import { nameKey } from '../../project/alerts/alert-name.ts';
import { joinLines, type Line, parseBody, rangeOf, replaceLine, splitSource } from './lines.ts';
import { type ImportNote, quoteYaml } from './page.ts';

export interface SplitPage {
  /** The lines of its front matter, as YAML. Undefined if it has none. */
  readonly own: readonly string[] | undefined;
  readonly body: readonly Line[];
}

export function splitFrontMatter(source: string): SplitPage {
  const lines = splitSource(source);
  const fence = lines[0]?.text.trimEnd();
  const end = lines.findIndex(({ text }, index) => index > 0 && text.trimEnd() === fence);
  if ((fence !== '---' && fence !== '+++') || end < 0) return { own: undefined, body: lines };
  const toml = fence === '+++' && foreignFrontMatter(joinLines(lines.slice(0, end + 1)));
  const own = toml ? yamlLines(toml) : lines.slice(1, end).map(({ text }) => text);
  return { own, body: lines.slice(end + 1) };
}

type Accepts = (value: unknown) => boolean;

const isText: Accepts = (value) => typeof value === 'string' && value.trim() !== '';
const isFlag: Accepts = (value) => typeof value === 'boolean';
const isMap: Accepts = (value) => value?.constructor === Object;
const isListOf = (accepts: Accepts, value: unknown) => Array.isArray(value) && value.every(accepts);

/** Other generators use these keys too, and a value of the wrong kind stops the build of the whole site. */
const starlightKeys: Readonly<Record<string, Accepts>> = {
  title: isText,
  description: (value) => typeof value === 'string',
  slug: (value) => isText(value) && value !== '/',
  template: (value) => value === 'doc' || value === 'splash',
  keywords: (value) => isText(value) || isListOf(isText, value),
  draft: isFlag,
  head: (value) => isListOf(isMap, value),
  banner: (value) => isMap(value) && 'content' in Object(value),
  hero: isMap,
  sidebar: isMap,
  prev: (value) => isText(value) || isFlag(value) || isMap(value),
  next: (value) => isText(value) || isFlag(value) || isMap(value),
};

/** Returns the page's front matter with a title, and with comments in the place of what Starlight would refuse. */
export function adaptFrontMatter(
  { own = [], body }: SplitPage,
  name: string,
  notes: ImportNote[],
): readonly string[] {
  const data = readData(own);
  const refused = Object.keys(starlightKeys).filter(
    (key) => key in data && !starlightKeys[key]?.(data[key]),
  );
  let key = '';
  const kept = own.map((line, index) => {
    const started = /^["']?(\w[\w-]*)["']? *:/.exec(line)?.[1];
    key = started ?? key;
    // A slug of Docusaurus may begin with a slash, which Starlight would double.
    if (!refused.includes(key)) return line.replace(/^(slug: *["']?)\/+/, '$1');
    // A title such as `3.10` is text to a reader, and a number to YAML.
    if (key === 'title' && /^title *: *\d/.test(line))
      return `title: '${line.replace(/^title *:/, '').trim()}'`;
    const message = `Starlight refuses this value of \`${key}\`, so it became a comment`;
    if (started && data[key] !== null) notes.push({ line: index + 2, message });
    return `# ${line}`;
  });
  if (kept.some((line) => /^["']?title["']? *:/.test(line))) return kept;
  const title = isText(data['Title']) ? String(data['Title']) : readHeading(body);
  return [`title: ${quoteYaml(title || name)}`, ...kept];
}

export function readData(own: readonly string[]): Readonly<Record<string, unknown>> {
  return foreignFrontMatter(['---', ...own, '---'].join('\n')) ?? {};
}

function readHeading(body: readonly Line[]): string | undefined {
  const heading = parseBody(body).children.find(
    (node) => node.type === 'heading' && node.depth === 1,
  );
  return heading && textOf(heading).replaceAll('\n', ' ').trim();
}

/** Returns the key `runbook`. It has only what the page says itself, because the site shows it to readers as facts. */
export function writeFacts(found: object): readonly string[] {
  const lines = [`tags: [${importedTag}]`, ...yamlLines(found)];
  return ['runbook:', ...lines.map((line) => `  ${line}`)];
}

/** Returns the owner and the last review, from the keys that other generators have for them. */
export function readUpkeep(own: readonly string[]): { owner?: string; reviewed?: string } {
  const data = readData(own);
  const owner = [data['owner'], data['owner_slack']].find(isText);
  const reviewed = [data['reviewed'], data['last_reviewed'], data['last_reviewed_on']].find(
    (day) => day !== undefined && runbookFactsSchema.safeParse({ reviewed: day }).success,
  );
  return {
    ...(typeof owner === 'string' && { owner }),
    ...(typeof reviewed === 'string' && { reviewed }),
  };
}

/** Starlight prints the title itself. The heading that repeats it leaves its anchor, to which other pages may link. */
export function removeTitle(body: readonly Line[], title: string): readonly Line[] {
  const heading = parseBody(body).children.find((node) => node.type === 'heading');
  if (heading?.depth !== 1 || nameKey(textOf(heading)) !== nameKey(title)) return body;
  const { start, end } = rangeOf(heading);
  // Without an empty line, the text below would be a part of the HTML.
  const texts = [`<a id="${slug(textOf(heading))}"></a>`, ...(body[end]?.text.trim() ? [''] : [])];
  const above = body[start - 1]?.text.trim() ? [''] : [];
  const anchor = replaceLine(body[start] as Line, [...above, ...texts]);
  return body.toSpliced(start, end - start, ...anchor);
}

/** Puts the front matter above the body. `hadOne`: the body already begins as it did below front matter. */
export function joinPage(
  frontMatter: readonly string[],
  body: readonly Line[],
  hadOne: boolean,
): readonly Line[] {
  const above = ['---', ...frontMatter, '---', ...(hadOne ? [] : [''])];
  return [...above.map((text) => ({ text, origin: 1 })), ...body];
}

function yamlLines(value: object): readonly string[] {
  return Object.keys(value).length === 0 ? [] : stringify(value).trimEnd().split('\n');
}
