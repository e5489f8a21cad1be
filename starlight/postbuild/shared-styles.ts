// Moves the style attributes of all pages into one stylesheet: a strict content policy forbids them, and each page has
// hundreds of them that are the same. Also shortens the marks by which Astro's styles find their elements: a tenth of a page.
import { createHash } from 'node:crypto';
import { glob, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { changePages } from './site-files.ts';
import { applyEdits, findAttribute, listTags } from './tags.ts';

const marks = /data-astro-cid-(\w+)/g;

/** What only sets variables; anything else may be changed by scripts, and stays. */
const variables = /^(?:\s*--[\w-]+:[^;]*(?:;|$))+$/;

export async function shareStyles(site: string, base: string): Promise<void> {
  const numbers = new Map<string, number>();
  const names = new Map<string, string>();
  const shorten = (text: string): string =>
    text.replaceAll(marks, (_, id: string) => {
      const name = names.get(id) ?? `data-a${names.size}`;
      names.set(id, name);
      return name;
    });
  await changePages(site, (html) => {
    const page = shorten(html);
    const edits = listTags(page).flatMap((tag) => {
      const style = findAttribute(tag, 'style');
      if (style === undefined || !variables.test(style.value)) return [];
      const number = numbers.get(style.value) ?? numbers.size;
      numbers.set(style.value, number);
      return { ...style, text: `data-s="${number}"` };
    });
    return applyEdits(page, edits);
  });
  const css = [...numbers].map(([style, number]) => `[data-s="${number}"]{${style}}`).join('\n');
  const hash = createHash('sha256').update(css).digest('hex').slice(0, 8);
  const name = `_astro/values.${hash}.css`;
  await writeFile(join(site, name), css);
  await changePages(site, (html) =>
    html.replace('</head>', `<link rel="stylesheet" href="${base}/${name}"></head>`),
  );
  // The code blocks find their coloured words by the attribute that is gone.
  for await (const path of glob('_astro/*.css', { cwd: site })) {
    const text = await readFile(join(site, path), 'utf8');
    const changed = shorten(text).replaceAll(/\[style\^=(['"]?)--\1\]/g, '[data-s]');
    if (changed !== text) await writeFile(join(site, path), changed);
  }
}
