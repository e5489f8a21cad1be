// Checks that only `runbook check` makes, because a dead link must not keep an operator from running a page.

import { readFileSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { Diagnostic } from '../../model/diagnostic.ts';
import type { Violation } from '../../page/check/rule.ts';
import { chooseSeverities, toDiagnostics } from '../../page/check/to-diagnostics.ts';
import { spanInLine } from '../../page/parse/source-text.ts';
import type { RunbookConfig } from '../../project/config/runbook-config.ts';
import type { LoadedPage } from '../../project/pages/load-pages.ts';
import type { OpenedPages } from '../../project/pages/open-pages.ts';
import { compareShared } from '../../project/pages/shared-sections.ts';
import { checkUntested } from '../../project/pages/untested.ts';
import { planPage } from '../../project/runs/plan-page.ts';
import { readLayout } from '../../project/site/layout.ts';
import { SiteLinks } from '../../project/site/site-links.ts';

export function checkAcrossFiles(
  { pages, sources, settings }: OpenedPages,
  cwd: string,
): readonly Diagnostic[] {
  const { rules = {} } = settings.config;
  const site = readLayout(settings.config, settings.folder);
  const links = site && new SiteLinks(site);
  const named = new Map(pages.map((page) => [page.runbook.file, page]));
  // Whichever pages were named: a folder's `.mdx` pages are nobody's argument.
  const clashes = (links?.map.listPageClashes() ?? []).flatMap(({ file, ...text }) =>
    toDiagnostics(
      [{ code: 'check/route-clash', span: spanInLine(1, 1, 3), ...text }],
      relative(cwd, file),
      rules,
    ),
  );
  const ofPages = [...sources].flatMap(([file, text]) => {
    const [absolute, page] = [resolve(cwd, file), named.get(file)];
    const findings = [
      ...compareShared(absolute, text).findings,
      ...((page && links?.check(absolute, text, page.runbook.runbook !== undefined)) ?? []),
      ...(page?.lacksTest ? findUntested(page, settings.config) : []),
    ];
    return toDiagnostics(findings, file, page ? chooseSeverities(page.runbook, rules) : rules);
  });
  return [...clashes, ...ofPages];
}

function findUntested(page: LoadedPage, { local = false }: RunbookConfig): readonly Violation[] {
  if (page.runbook.runbook === undefined) return [];
  const untested = checkUntested(planPage(page, { local }).plans);
  return untested ? [untested] : [];
}

/** Returns the paths of the files that it has changed. */
export function fixSharedSections({ sources }: OpenedPages, cwd: string): readonly string[] {
  return [...sources.keys()].flatMap((path) => {
    const absolute = resolve(cwd, path);
    const bytes = readFileSync(absolute);
    const text = bytes.toString();
    const { fixed } = compareShared(absolute, text);
    // Writing would damage a page that is not UTF-8. The check that follows reports it.
    if (fixed === text || !bytes.equals(Buffer.from(text))) return [];
    writeFileSync(absolute, fixed);
    return [path];
  });
}
