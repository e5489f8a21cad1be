// Adds the plugin's remark plugins to the site's Markdown processor.

import type { AstroConfig } from 'astro';
import { AstroError } from 'astro/errors';
import type { Root } from 'mdast';
import type { VFile } from 'vfile';
import { formatLink } from '../address.ts';
import type { Options } from '../options.ts';
import type { Project } from '../project.ts';
import { saveTabs } from './code-tabs.ts';
import { drawings } from './drawings.ts';
import { markWording } from './file-wording.ts';
import { folds } from './folds.ts';
import { convertCallouts } from './github-callouts.ts';
import { isRunbookFile } from './is-runbook.ts';
import { keepPunctuation } from './punctuation.ts';
import { remarkSteps } from './remark-steps.ts';
import { siteLinks } from './site-links.ts';
import { markTableMessages } from './table-messages.ts';
import { tabs } from './tabs.ts';

/** Astro's default processor runs no remark plugins. It is replaced, unless the site has given it plugins of its own. */
export async function addRemarkPlugins(
  markdown: AstroConfig['markdown'],
  project: Project,
  {
    drawings: drawingsFolder,
    everyPage,
    escalation,
    search,
  }: Pick<Options, 'drawings' | 'everyPage' | 'escalation' | 'search'>,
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
  refuseLostFeatures(features ?? {});
  const smartPunctuation = features?.smartPunctuation ?? markdown.smartypants !== false;
  const processor = isUnifiedProcessor(given) ? given : unified({ smartypants: false });
  if (processor !== given && smartPunctuation && !everyPage)
    processor.options.remarkPlugins.push(await keepPunctuation({ ...features, smartPunctuation }));
  const { isFileFormat, trailingSlash } = project;
  const steps = {
    clients: project.clients,
    reportProblem: project.reportProblem,
    escalation: escalation && formatLink(project, escalation),
  };
  processor.options.remarkPlugins.push(
    [markWording, project],
    [siteLinks, { ...project.layout, isFileFormat, trailingSlash, everyPage }],
    everyPage ? [remarkSteps, steps] : limitToRunbooks(remarkSteps(steps)),
    everyPage ? () => convertCallouts : limitToRunbooks(convertCallouts),
    ...(search ? [limitToRunbooks(markTableMessages)] : []),
    [drawings, drawingsFolder],
    tabs,
    folds,
    limitToRunbooks(saveTabs),
  );
  markdown.processor = processor;
}

/** remark has these as they are, or the plugin and Starlight provide them. */
const keptFeatures = new Set(['directive', 'frontmatter', 'rawHtml', 'smartPunctuation']);

/** The site's pages would lose their formulas or anchors without a word, so the build stops. */
function refuseLostFeatures(features: object): void {
  const lost = Object.entries(features).filter(([name, value]) => {
    if (value === undefined || keptFeatures.has(name)) return false;
    // The tables of runbooks need `gfm`. All other features are off by default.
    return value !== (name === 'gfm');
  });
  if (lost.length === 0) return;
  const names = lost.map(([name]) => `\`${name}\``).join(', ');
  throw new AstroError(
    `The runbooks plugin renders the site with remark, and cannot keep these \`features\` of its Markdown processor: ${names}.`,
    'Remove them if no page needs them. Otherwise set `markdown.processor` to `unified({ smartypants: false, remarkPlugins: […] })` from `@astrojs/markdown-remark`, with a plugin for each, such as `remark-math`.',
  );
}

function limitToRunbooks(transform: (tree: Root, file: VFile) => void) {
  return () => (tree: Root, file: VFile) =>
    isRunbookFile(file.path) ? transform(tree, file) : undefined;
}
