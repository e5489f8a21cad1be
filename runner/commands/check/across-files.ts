// Checks that only `runbook check` makes, because a dead link must not keep an operator from running a page.
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { toDiagnostics } from '../../check/to-diagnostics.ts';
import { collectFiles } from '../../cli/collect-files.ts';
import type { OpenedPages } from '../../cli/open-pages.ts';
import type { Diagnostic } from '../../model/diagnostic.ts';
import { compareShared } from './shared-sections.ts';
import { SiteLinks } from './site-links.ts';

export function checkAcrossFiles(
  { pages, sources, settings }: OpenedPages,
  cwd: string,
): readonly Diagnostic[] {
  const { site, rules = {} } = settings.config;
  const links = site && new SiteLinks(settings.folder, site);
  return pages.flatMap(({ runbook: { file, runbook } }) => {
    const [absolute, text] = [resolve(cwd, file), sources.get(file) ?? ''];
    const findings = [
      ...compareShared(absolute, text).findings,
      ...(links?.check(absolute, text, runbook !== undefined) ?? []),
    ];
    return toDiagnostics(findings, file, rules);
  });
}

/** Returns the paths of the files that it has changed. */
export function fixSharedSections(paths: readonly string[], cwd: string): readonly string[] {
  return collectFiles(paths, cwd).flatMap(({ path, absolute }) => {
    const bytes = readFileSync(absolute);
    const text = bytes.toString();
    const { fixed } = compareShared(absolute, text);
    // Writing would damage a page that is not UTF-8. The check that follows reports it.
    if (fixed === text || !bytes.equals(Buffer.from(text))) return [];
    writeFileSync(absolute, fixed);
    return [path];
  });
}
