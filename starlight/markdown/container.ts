import type { Properties } from 'hast';
import type { RootContent } from 'mdast';

/** mdast has no generic container node. remark-rehype creates the element from `data`. */
export function container(
  type: string,
  hProperties: Properties,
  children: readonly RootContent[],
): RootContent {
  return { type, children, data: { hName: 'div', hProperties } } as unknown as RootContent;
}
