// Checks a page's front matter against the site's own schema, which has Starlight's keys and those that the site adds.
import { parseFrontmatter } from 'astro/markdown';
import { z } from 'zod';

/** What `defineCollection` takes as its `schema`. */
export type CollectionSchema =
  z.ZodType | ((context: { readonly image: () => z.ZodType }) => z.ZodType) | undefined;

/** Returns one message for each mistake. `file` is for the messages. */
export async function checkFrontMatter(
  file: string,
  text: string,
  collectionSchema: CollectionSchema,
): Promise<readonly string[]> {
  let data: unknown;
  try {
    data = parseFrontmatter(text).frontmatter;
  } catch (error) {
    return [`${file} error Unexpected front matter: ${(error as Error).message}`];
  }
  const schema =
    typeof collectionSchema === 'function'
      ? collectionSchema({ image: () => z.string() })
      : collectionSchema;
  const issues = (await schema?.safeParseAsync(data))?.error?.issues ?? [];
  // The runner reports the mistakes below `runbook`, with their lines.
  return issues
    .filter(({ path }) => path[0] !== 'runbook')
    .map(({ path, message }) => {
      const place = path.length > 0 ? `\`${path.join('.')}\` of ` : '';
      return `${file} error In ${place}the front matter: ${message}`;
    });
}
