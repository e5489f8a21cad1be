// The figures of the whole site, which the home page and the status page show. Pure functions.
import type { TestResult } from '../../runner/index.ts';
import { countEnds, groupCausesByHosts } from '../data/causes.ts';
import type { PageSummary } from '../data/page-summary.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels, type Wording } from '../labels/translate.ts';
import { escapeHtml } from './html.ts';
import { describeHosts, type Setting } from './test-summary.ts';

interface Figure {
  readonly value: string;
  /** The words that follow the value. */
  readonly meaning: string;
  readonly note: string;
}

/** Returns HTML. `pages` has one entry for each runbook. */
export function drawSiteFigures(pages: readonly PageSummary[], setting: Setting): string {
  const tests = [...new Set(pages.flatMap((page) => page.tests))];
  const items = [countPages(pages, setting), ...countScenarios(tests, setting.wording)].map(
    ({ value, meaning, note }) =>
      `<li><strong>${escapeHtml(value)}</strong> ${escapeHtml(meaning)} <span>${escapeHtml(note)}</span></li>`,
  );
  return `<ul class="site-figures not-content">${items.join('')}</ul>`;
}

function countPages(pages: readonly PageSummary[], { wording, system }: Setting): Figure {
  const t = useLabels(testLabels, wording);
  const passed = pages.filter((page) => page.passed > 0 && page.passed === page.tests.length);
  const outdated = passed.filter(({ verdict }) => verdict === 'outdated').length;
  const changed = passed.filter(
    ({ verdict, changes }) => verdict === 'passed' && changes.length > 0,
  ).length;
  const notes = [
    t('figures.system', { system: system ?? t('tests.system') }),
    outdated > 0 && t('figures.edited', { count: outdated }),
    changed > 0 &&
      t(changed === passed.length ? 'figures.allChanged' : 'figures.changed', { count: changed }),
  ];
  return {
    value: t('tests.share', { part: passed.length, total: pages.length }),
    meaning: t('figures.passed'),
    note: notes.filter(Boolean).join(' '),
  };
}

/** Each kind of host has its own figure, the most frequent first, because the others often repeat its faults. */
function countScenarios(tests: readonly TestResult[], wording: Wording): readonly Figure[] {
  const t = useLabels(testLabels, wording);
  return groupCausesByHosts(tests).map(({ hosts, causes }) => ({
    value: String(causes.length),
    meaning: t('figures.ran', {
      count: causes.length,
      hosts: describeHosts([{ hosts }], wording),
    }).trim(),
    note: `${countEnds(causes, wording)}.`,
  }));
}
