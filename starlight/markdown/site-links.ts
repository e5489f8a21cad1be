// Makes every link that the runner accepts work on the site: `disk.md` as on GitHub, and `/disk/` below a base path.
import { existsSync, readFileSync } from 'node:fs';
import { unescape as decode } from 'node:querystring';
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { VFile } from 'vfile';
import { findLinked, pagePath } from '../../runner/index.ts';
import type { Project } from '../project.ts';

export function siteLinks({ folder, base }: Pick<Project, 'folder' | 'base'>) {
  // Sites that were written without this plugin have the base in their links already.
  const belowBase = (url: string): string =>
    /^\/(?!\/)/.test(url) && !url.startsWith(`${base}/`) ? base + url : url;
  return (tree: Root, { path: file }: VFile): void => {
    visit(tree, (node) => {
      if (node.type === 'html') node.value = node.value.replaceAll(addressInHtml, belowBase);
      if (!('url' in node) || /^(?:[a-z][\w+.-]*:|\/\/|[?#]|$)/i.test(node.url)) return;
      const [link = ''] = node.url.split(/[?#]/, 1);
      const page = findLinked({ folder, file }, decode(link), existsSync);
      node.url =
        page === undefined
          ? belowBase(node.url)
          : base + pagePath(folder, page, readFileSync(page, 'utf8')) + node.url.slice(link.length);
    });
  };
}

const addressInHtml = /(?<=<\w[^<>]*\s(?:href|src)=["'])[^"']*/g;
