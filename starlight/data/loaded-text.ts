// Tells whether Astro has loaded a runbook as it is on disk. The dev server loads it a moment after it is saved, or never.
import { isDeepStrictEqual } from 'node:util';
import { parseFrontmatter } from 'astro/markdown';

/** Tells the dev server that a page was rendered from an earlier text. */
export const behindEvent = 'runbooks:behind';

/** The part of an entry of a collection that has the page's text. */
interface LoadedPage {
  readonly body?: string | undefined;
  readonly rendered?: { readonly metadata?: Record<string, unknown> | undefined } | undefined;
}

/** Other keys of the front matter are not compared, because a site's plugins may change them. */
export function hasLoaded({ body, rendered }: LoadedPage, text: string): boolean {
  const { content, frontmatter } = parseFrontmatter(text);
  const loaded = rendered?.metadata?.['frontmatter'] as typeof frontmatter | undefined;
  return (
    (body === undefined || body === content.trim()) &&
    (loaded === undefined || isDeepStrictEqual(loaded['runbook'], frontmatter['runbook']))
  );
}
