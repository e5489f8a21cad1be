// Checks what runbooks ask of their readers outside their steps.

import type { Diagnostic } from '../../model/diagnostic.ts';
import { findDetours, findPlainCommands } from '../../page/check/loose-ends.ts';
import { splitLines } from '../../page/check/rule.ts';
import { applyOwnSilences } from '../../page/check/silences.ts';
import { toDiagnostics } from '../../page/check/to-diagnostics.ts';
import { readProse } from '../../project/pages/cached-readers.ts';
import type { OpenedPages } from '../../project/pages/open-pages.ts';

export function checkLooseEnds({ pages, sources, settings }: OpenedPages): readonly Diagnostic[] {
  return pages.flatMap(({ runbook: page }) => {
    const text = sources.get(page.file);
    if (page.runbook === undefined || page.isRefused || text === undefined) return [];
    const lines = splitLines(text);
    const { blocks, queries, paragraphs } = readProse(page.file, text);
    const findings = [
      ...applyOwnSilences(
        [...findPlainCommands(page, blocks, queries)],
        lines,
        'check/plain-command',
      ),
      ...applyOwnSilences([...findDetours(paragraphs)], lines, 'check/come-back'),
    ];
    return toDiagnostics(findings, page.file, settings.config.rules ?? {});
  });
}
