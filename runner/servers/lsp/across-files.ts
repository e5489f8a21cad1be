// The mistakes of a page or scenario that only its links, fixtures and scenarios reveal.

import { resolve } from 'node:path';
import { isUserError } from '../../errors.ts';
import { loadPages } from '../../project/pages/load-pages.ts';
import type { LoadOptions } from '../../project/pages/page-files.ts';
import { findOriginal } from '../../project/site/layout.ts';
import type { ReadPage } from './page-reader.ts';

/** `text`: as the editor holds it. All other files are read from disk. */
export async function withOtherFiles(
  page: ReadPage,
  text: string,
  options: LoadOptions,
): Promise<ReadPage> {
  const { file: path, runbook, scenario } = page.runbook;
  if ((runbook ?? scenario) === undefined || page.obstacles.length > 0) return page;
  const absolute = resolve(options.cwd, path);
  try {
    const unsaved = new Map([[absolute, text]]);
    const { diagnostics } = await loadPages([{ path, absolute }], {
      ...options,
      unsaved,
      keepsTranslations: true,
    });
    const own = diagnostics.filter(({ file, code }) => file === path && code.startsWith('plan/'));
    const isTranslation = findOriginal(options.site, absolute) !== undefined;
    const kept = page.diagnostics.filter(
      ({ code }) => !(isTranslation && code === 'check/missing-section'),
    );
    return { ...page, diagnostics: [...kept, ...own] };
  } catch (error) {
    if (!isUserError(error)) throw error;
    return { ...page, obstacles: [error.message] };
  }
}
