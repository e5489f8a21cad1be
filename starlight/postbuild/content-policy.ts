// A content policy that allows what the site brings along, and nothing else: by hash for what stands in a page, by
// address for what lies beside it. Each page has its own. /_headers lists no hashes, because some hosts drop long lines:
// https://developers.cloudflare.com/pages/configuration/headers/
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Element, Root } from 'hast';
import { elementsOf, parseHtml, toHtml } from './html.ts';

interface Hashes {
  readonly scripts: ReadonlySet<string>;
  readonly styles: ReadonlySet<string>;
  /** Of style attributes. */
  readonly attributes: ReadonlySet<string>;
}

/** Returns the page with its policy, and otherwise the same bytes. `path` is for the message. */
function addPolicy(html: string, path: string): string {
  const elements = elementsOf(parseHtml(html));
  return insertPolicy(html, elements, findCharset(elements, path).position?.end.offset);
}

/** Returns the text of a page that is parsed already, with its policy. Parsing is the slowest part of this step. */
export function formatWithPolicy(page: Root, path: string): string {
  const elements = elementsOf(page);
  const html = toHtml(page.children);
  const charset = toHtml([findCharset(elements, path)]);
  return insertPolicy(html, elements, html.indexOf(charset) + charset.length);
}

/** The policy must come before everything that it is about. */
function findCharset(elements: readonly Element[], path: string): Element {
  const charset = elements.find(({ properties }) => properties['charSet'] !== undefined);
  if (charset !== undefined) return charset;
  throw new Error(`\`${path}\` has no \`<meta charset>\` to put its content policy after`);
}

function insertPolicy(html: string, elements: readonly Element[], at: number | undefined): string {
  const content = policy(hashesOf(elements)).replaceAll('"', '&quot;');
  return `${html.slice(0, at)}<meta http-equiv="content-security-policy" content="${content}">${html.slice(at)}`;
}

/** `pages` are the paths of those that have no policy yet. */
export async function writeContentPolicy(site: string, pages: readonly string[]): Promise<void> {
  for (const path of pages)
    await writeFile(join(site, path), addPolicy(await readFile(join(site, path), 'utf8'), path));
  const headers = {
    // Only a header can say who may show the page in a frame.
    'Content-Security-Policy': "frame-ancestors 'none'",
    'X-Content-Type-Options': 'nosniff',
    'Referrer-Policy': 'same-origin',
  };
  const lines = Object.entries(headers);
  await writeFile(
    join(site, '_headers'),
    `/*\n${lines.map(([name, value]) => `  ${name}: ${value}\n`).join('')}`,
  );
  await writeFile(
    join(site, '_headers.nginx'),
    lines.map(([name, value]) => `add_header ${name} "${value}" always;\n`).join(''),
  );
}

function policy({ scripts, styles, attributes }: Hashes): string {
  const listed = (hashes: ReadonlySet<string>) =>
    [...hashes]
      .sort()
      .map((hash) => ` '${hash}'`)
      .join('');
  return [
    "default-src 'none'",
    // The search is a WebAssembly program.
    `script-src 'self' 'wasm-unsafe-eval'${listed(scripts)}`,
    `style-src-elem 'self'${listed(styles)}`,
    `style-src-attr 'unsafe-hashes'${listed(attributes)}`,
    "img-src 'self' data:",
    "font-src 'self'",
    "connect-src 'self'",
    "worker-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

function hashesOf(elements: readonly Element[]): Hashes {
  const inside = (name: string): ReadonlySet<string> =>
    new Set(
      elements.flatMap(({ tagName, children: [text] }) =>
        tagName === name && text?.type === 'text' ? [hashOf(text.value)] : [],
      ),
    );
  const attributes = elements.flatMap(({ properties: { style } }) =>
    typeof style === 'string' ? [hashOf(style)] : [],
  );
  return { scripts: inside('script'), styles: inside('style'), attributes: new Set(attributes) };
}

function hashOf(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}
