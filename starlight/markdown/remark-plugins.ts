// Adds the plugin's remark plugins to the site's Markdown processor.

import type { AstroConfig } from 'astro';
import { AstroError } from 'astro/errors';
import type { Root } from 'mdast';
import type { Processor } from 'unified';
import type { VFile } from 'vfile';
import type { Options } from '../options.ts';
import type { Project } from '../project.ts';
import { drawings } from './drawings.ts';
import { markWording } from './file-wording.ts';
import { folds } from './folds.ts';
import { convertCallouts } from './github-callouts.ts';
import { isRunbookFile } from './is-runbook.ts';
import { remarkSteps } from './remark-steps.ts';
import { siteLinks } from './site-links.ts';
import { tabs } from './tabs.ts';

/** Astro's default processor runs no remark plugins. It is replaced, unless the site has given it plugins of its own. */
export async function addRemarkPlugins(
  markdown: AstroConfig['markdown'],
  project: Project,
  {
    drawings: drawingsFolder,
    everyPage,
    escalation,
  }: Pick<Options, 'drawings' | 'everyPage' | 'escalation'>,
): Promise<void> {
  const { isUnifiedProcessor, unified } = await import('@astrojs/markdown-remark').catch(
    (cause: unknown) => {
      throw new Error(
        'The runbooks plugin needs remark. Run `npm install @astrojs/markdown-remark`.',
        { cause },
      );
    },
  );
  const given = markdown.processor;
  const hasPlugins = Object.values(given.options).some(
    (list) => Array.isArray(list) && list.length > 0,
  );
  if (hasPlugins && !isUnifiedProcessor(given)) {
    throw new AstroError(
      'The runbooks plugin needs the Markdown processor that runs remark plugins.',
      'Set `markdown.processor` to `unified({ smartypants: false })` from `@astrojs/markdown-remark`.',
    );
  }
  const { features } = given.options as { features?: { smartPunctuation?: unknown } };
  const isSmart = !everyPage && (features?.smartPunctuation ?? markdown.smartypants) !== false;
  const processor = isUnifiedProcessor(given)
    ? given
    : unified({ smartypants: isSmart && { dashes: 'oldschool', backticks: false } });
  if (processor !== given && isSmart) processor.options.remarkPlugins.push(restorePunctuation);
  const steps = {
    clients: project.clients,
    escalation: escalation?.replace(/^\/(?!\/)/, `${project.base}/`),
  };
  processor.options.remarkPlugins.push(
    [markWording, project],
    [siteLinks, { ...project.layout, everyPage }],
    everyPage ? [remarkSteps, steps] : limitToRunbooks(remarkSteps(steps)),
    everyPage ? () => convertCallouts : limitToRunbooks(convertCallouts),
    [drawings, drawingsFolder],
    tabs,
    folds,
  );
  markdown.processor = processor;
}

/** Typography would turn `--force` in a sentence into a dash. Astro applies it before any plugin, so runbooks are parsed again. */
function restorePunctuation(this: Processor) {
  return (tree: Root, file: VFile): void => {
    if (isRunbookFile(file.path)) tree.children = (this.parse(file) as Root).children;
  };
}

function limitToRunbooks(transform: (tree: Root, file: VFile) => void) {
  return () => (tree: Root, file: VFile) =>
    isRunbookFile(file.path) ? transform(tree, file) : undefined;
}
