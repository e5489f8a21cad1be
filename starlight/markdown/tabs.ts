// Wraps each section that is a tab. A script adds the buttons; without it, the sections follow each other.
import type { Root, RootContent } from 'mdast';
import { tabComment } from '../../runner/index.ts';
import { container } from './container.ts';

export function tabs() {
  return (tree: Root): void => {
    tree.children = wrapTabs(tree.children);
  };
}

function wrapTabs(nodes: readonly RootContent[]): RootContent[] {
  for (const [start, heading] of nodes.entries()) {
    if ((heading.type as string) === 'runbookLoop') tabs()(heading as unknown as Root);
    const comment = nodes[start + 1];
    const tab = comment?.type === 'html' ? tabComment(comment.value) : undefined;
    if (heading.type !== 'heading' || tab === undefined) continue;
    const below = nodes.slice(start + 2);
    const next = below.findIndex((node) => node.type === 'heading' && node.depth <= heading.depth);
    const own = below.splice(0, next < 0 ? below.length : next);
    const panel = container('runbookTab', { dataTab: tab.name, dataChoice: tab.value }, [
      heading,
      ...wrapTabs(own),
    ]);
    return [...nodes.slice(0, start), panel, ...wrapTabs(below)];
  }
  return [...nodes];
}
