// A content policy that allows what the site brings along, and nothing else: by hash for what stands in a page, by
// address for what lies beside it. Each page has its own. /_headers lists no hashes, because some hosts drop long lines:
// https://developers.cloudflare.com/pages/configuration/headers/
import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { changePages } from './site-files.ts';
import { applyEdits, findAttribute, listTags, type Tag } from './tags.ts';

interface Hashes {
  readonly scripts: ReadonlySet<string>;
  readonly styles: ReadonlySet<string>;
  /** Of style attributes. */
  readonly attributes: ReadonlySet<string>;
}

/** Returns the page with its policy, and otherwise the same bytes. `path` is for the message. */
function addPolicy(html: string, path: string): string {
  const tags = listTags(html);
  // The policy must come before everything that it is about.
  const charset = tags.find((tag) => tag.name === 'meta' && findAttribute(tag, 'charset'));
  if (charset === undefined)
    throw new Error(`\`${path}\` has no \`<meta charset>\` to put its content policy after`);
  const content = policy(hashesOf(tags)).replaceAll('"', '&quot;');
  const text = `<meta http-equiv="content-security-policy" content="${content}">`;
  return applyEdits(html, [{ start: charset.end, end: charset.end, text }]);
}

export async function writeContentPolicy(site: string): Promise<void> {
  await changePages(site, addPolicy);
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

function hashesOf(tags: readonly Tag[]): Hashes {
  const inside = (name: string): ReadonlySet<string> =>
    new Set(tags.flatMap((tag) => (tag.name === name && tag.text ? [hashOf(tag.text)] : [])));
  const attributes = tags
    .flatMap((tag) => findAttribute(tag, 'style') ?? [])
    .map(({ value }) => hashOf(value));
  return { scripts: inside('script'), styles: inside('style'), attributes: new Set(attributes) };
}

function hashOf(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}
