// What a step shows below its command. It is filled in at render time, because it changes without the page's text.

import type { Step } from '../../runner/index.ts';
import { useHtmlLabels } from '../labels/html.ts';
import { outputLabels } from '../labels/output.ts';
import { english, type Wording } from '../labels/translate.ts';
import { escapeHtml } from '../text/html.ts';
import { inList } from '../text/list.ts';
import { conditionOf } from './condition.ts';
import { type Example, exampleOf } from './example.ts';
import { sampleOf } from './sample.ts';

export function outputSlot(stepId: string): string {
  return `<div data-output-of="${escapeHtml(stepId)}"></div>`;
}

export function changesSlot(stepId: string): string {
  return `<div data-changes-of="${escapeHtml(stepId)}"></div>`;
}

export function fillOutputSlots(
  html: string,
  steps: readonly Step[],
  examples: ReadonlyMap<string, Example>,
  wording = english,
): string {
  return html
    .replaceAll(/<div data-output-of="([^"]+)"><\/div>/g, (_, id: string) => {
      const step = steps.find((each) => each.id === id);
      return step === undefined ? '' : stepOutput(step, examples.get(id), wording);
    })
    .replaceAll(/<div data-changes-of="([^"]+)"><\/div>/g, (_, id: string) => {
      const changes = examples.get(id)?.changes;
      return changes === undefined ? '' : showChanges(changes, wording);
    });
}

function stepOutput(step: Step, example: Example | undefined, wording: Wording): string {
  const output =
    example === undefined ? sampleOf(step, wording) : exampleOf(step, example, wording);
  // A sample is its own condition.
  const isPlain = step.expectations.every(
    (each) =>
      !('stream' in each) ||
      each.kind === 'json' ||
      (each.kind === 'text' && each.lines.length > 0),
  );
  const condition = isPlain && !example?.output ? '' : conditionOf(step, wording);
  const kind = example === undefined ? '' : ' class="output-example"';
  const caption = useHtmlLabels(
    outputLabels,
    wording,
  )(example ? 'output.example' : 'output.expected');
  const parts = [
    output && `<p class="output-caption">${caption}</p><pre${kind}><samp>${output}</samp></pre>`,
    condition && `<p class="condition">${condition}</p>`,
  ].join('');
  return parts && `<div class="output not-content" data-pagefind-ignore>${parts}</div>`;
}

function showChanges(lines: readonly string[], wording: Wording): string {
  const t = useHtmlLabels(outputLabels, wording);
  if (lines.length === 0) return `<p>${t('output.changedNothing')}</p>`;
  const objects = [...new Set(lines.flatMap((line) => /^(\S.*) on /.exec(line)?.[1] ?? []))];
  const names = objects.slice(0, 3).map((name) => `<code>${escapeHtml(name)}</code>`);
  const listed = objects.length > 3 ? [...names, t('output.changedMore')] : names;
  const summary = t('output.changed', { objects: inList(listed, wording) });
  return `<p>${summary}</p><pre class="changed">${escapeHtml(lines.join('\n'))}</pre>`;
}
