// Keeps the typography that a site has had with Astro's default processor, although remark now renders its pages.
// remark's own rules choose other quotation marks, so the default processor's parser is asked for them.
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Root, Text } from 'mdast';
import { visit } from 'unist-util-visit';
import type { VFile } from 'vfile';
import { isRunbookFile } from './is-runbook.ts';

type Parse = (source: string, options: object) => Root;

/** Returns a remark plugin. `features` are the default processor's. Runbooks stay literal, or `--force` would get a dash. */
export async function keepPunctuation(features: object) {
  const fromStarlight = createRequire(import.meta.resolve('@astrojs/starlight'));
  const parser: Record<'markdownToMdast' | 'mdxToMdast', Parse> = await import(
    /* @vite-ignore */ pathToFileURL(fromStarlight.resolve('satteri')).href
  );
  return () => (tree: Root, file: VFile) => {
    if (isRunbookFile(file.path)) return;
    const parse = file.extname === '.mdx' ? parser.mdxToMdast : parser.markdownToMdast;
    const read = (more: object): readonly Text[] =>
      listTexts(parse(String(file), { features: { directive: true, ...features, ...more } }));
    const [plain, smart] = [read({ smartPunctuation: false }), read({})];
    if (plain.length === smart.length) replaceTexts(listTexts(tree), plain, smart);
  };
}

/** A text that the two parsers divide differently stays as it was written. */
function replaceTexts(texts: readonly Text[], plain: readonly Text[], smart: readonly Text[]) {
  let next = 0;
  for (const text of texts) {
    const at = plain.findIndex(({ value }, index) => index >= next && value === text.value);
    if (at < 0) continue;
    text.value = smart[at]?.value ?? text.value;
    next = at + 1;
  }
}

function listTexts(tree: Root): readonly Text[] {
  const texts: Text[] = [];
  visit(tree, 'text', (text) => void texts.push(text));
  return texts;
}
