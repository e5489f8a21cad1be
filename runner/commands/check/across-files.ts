// Checks that only `runbook check` makes, because a dead link must not keep an operator from running a page.
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { toDiagnostics } from '../../check/to-diagnostics.ts';
import type { OpenedPages } from '../../cli/open-pages.ts';
import { compareShared } from '../../cli/shared-sections.ts';
import type { Diagnostic } from '../../model/diagnostic.ts';
import { SiteLinks } from './site-links.ts';

export function checkAcrossFiles(
  { pages, sources, settings }: OpenedPages,
  cwd: string,
): readonly Diagnostic[] {
  const { site, rules = {} } = settings.config;
  const links = site && new SiteLinks(settings.folder, site);
  const named = new Map(pages.map((page) => [page.runbook.file, page]));
  return [...sources].flatMap(([file, text]) => {
    const [absolute, page] = [resolve(cwd, file), named.get(file)];
    const findings = [
      ...compareShared(absolute, text).findings,
      ...((page && links?.check(absolute, text, page.runbook.runbook !== undefined)) ?? []),
      ...(page?.untested ? [page.untested] : []),
    ];
    return toDiagnostics(findings, file, rules);
  });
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
