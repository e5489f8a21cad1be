// Compares the calls on all pages, fixtures and scenarios with the config's `usage`.

import type { Diagnostic } from '../../model/diagnostic.ts';
import { splitLines } from '../../page/check/rule.ts';
import { applyOwnSilences } from '../../page/check/silences.ts';
import { toDiagnostics } from '../../page/check/to-diagnostics.ts';
import { findUsageMistakes } from '../../page/check/usage/find-mistakes.ts';
import { readUsage } from '../../page/check/usage/usage.ts';
import { loadCommandTable } from '../../project/config/command-table.ts';
import { readProse } from '../../project/pages/cached-readers.ts';
import type { OpenedPages } from '../../project/pages/open-pages.ts';

export async function checkUsage({
  sources,
  settings,
}: OpenedPages): Promise<readonly Diagnostic[]> {
  const { usage, rules = {} } = settings.config;
  if (usage === undefined || rules['check/usage'] === 'off') return [];
  const programs = readUsage(await loadCommandTable(usage, 'usage', settings.folder));
  const names = [...programs.keys()];
  return [...sources].flatMap(([file, text]) => {
    if (!names.some((name) => text.includes(`${name} `))) return [];
    const lines = splitLines(text);
    const mistakes = findUsageMistakes(readProse(file, text).snippets, lines, programs);
    return toDiagnostics(applyOwnSilences(mistakes, lines, 'check/usage'), file, rules);
  });
}
