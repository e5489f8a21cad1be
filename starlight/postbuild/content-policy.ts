// A content policy that allows what the site brings along, and nothing else: by hash for what stands in a page, by
// address for what lies beside it. Each page has its own. /_headers lists no hashes, because some hosts drop long lines:
// https://developers.cloudflare.com/pages/configuration/headers/
import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Element } from 'hast';
import { elementsOf, parseHtml } from './html.ts';
import { changePages } from './site-files.ts';

interface Hashes {
  readonly scripts: ReadonlySet<string>;
  readonly styles: ReadonlySet<string>;
  /** Of style attributes. */
  readonly attributes: ReadonlySet<string>;
}

export async function writeContentPolicy(site: string): Promise<void> {
  await changePages(site, (html, path) => {
    const elements = elementsOf(parseHtml(html));
    const hashes = hashesOf(elements);
    const content = policy(hashes).replaceAll('"', '&quot;');
    // Before everything that it is about. The rest of the page keeps its bytes.
    const charset = elements.find(({ properties }) => properties['charSet'] !== undefined);
    const at = charset?.position?.end.offset;
    if (at === undefined)
      throw new Error(`\`${path}\` has no \`<meta charset>\` to put its content policy after`);
    return `${html.slice(0, at)}<meta http-equiv="content-security-policy" content="${content}">${html.slice(at)}`;
  });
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
