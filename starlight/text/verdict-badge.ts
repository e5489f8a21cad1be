// The result of a step's last test. It has no tick, which readers would take for their own.

import type { StepVerdict } from '../data/step-results.ts';
import { useHtmlLabels } from '../labels/html.ts';
import { testLabels } from '../labels/tests.ts';
import { english, type Wording } from '../labels/translate.ts';
import { durationFromMs } from './duration.ts';
import { escapeHtml } from './html.ts';
import { inlineCode } from './inline-code.ts';
import { nameVerdict } from './verdict-name.ts';

/** Placeholder for a badge in Markdown that is rendered before the verdict is known. */
export function verdictSlot(stepId: string): string {
  return `<span data-verdict-of="${escapeHtml(stepId)}"></span>`;
}

/** Placeholder in the header of a step or a transcript. It stays empty if their tests have passed. */
export function badgeSlot(stepIds: readonly string[]): string {
  return `<span data-badge-of="${escapeHtml(stepIds.join(' '))}"></span>`;
}

/** Replaces all placeholders. If no step has a verdict, the page says once that it is untested, and its steps say nothing. */
export function fillVerdictSlots(
  html: string,
  verdicts: ReadonlyMap<string, StepVerdict>,
  wording = english,
): string {
  return html
    .replaceAll(/<span data-verdict-of="([^"]+)"><\/span>/g, (_, id: string) => {
      const verdict = verdicts.get(id);
      return verdict?.word === 'passed' ? verdictBadge(verdict, wording) : '';
    })
    .replaceAll(/<span data-badge-of="([^"]+)"><\/span>/g, (_, ids: string) => {
      const notPassed = ids.split(' ').find((id) => verdicts.get(id)?.word !== 'passed');
      if (notPassed === undefined || verdicts.size === 0) return '';
      const verdict = verdicts.get(notPassed);
      if (verdict !== undefined) return verdictBadge(verdict, wording);
      const text = useHtmlLabels(testLabels, wording)('tests.untested');
      return `<span class="badge" data-pagefind-ignore>${text}</span>`;
    });
}

function verdictBadge(verdict: StepVerdict, wording: Wording): string {
  const t = useHtmlLabels(testLabels, wording);
  const { word, reason, durationMs } = verdict;
  const time = ` <span class="badge-time">${durationFromMs(durationMs)}</span>`;
  const name = t('tests.step', {
    verdict: escapeHtml(nameVerdict(word, wording)),
  });
  const badge = `<span class="badge" data-verdict="${word}" data-pagefind-ignore>${name}${time}</span>`;
  return badge + (reason === undefined ? '' : verdictReason(word, reason));
}

/** As text instead of a tooltip, which does not work on phones and on paper. */
function verdictReason(word: StepVerdict['word'], reason: string): string {
  return `<span class="step-reason" data-verdict="${word}" data-pagefind-ignore>${inlineCode(reason)}</span>`;
}
