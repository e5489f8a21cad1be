// What a step shows below its command. It is filled in at render time, because it changes without the page's text.
import type { Step } from '../../runner/index.ts';
import { escapeHtml } from '../text/html.ts';
import { inList } from '../text/list.ts';
import { conditionOf } from './condition.ts';
import { type Example, exampleOf } from './example.ts';
import { sampleOf } from './sample.ts';

export function outputSlot(stepId: string): string {
  return `<div data-output-of="${escapeHtml(stepId)}"></div>`;
}

export function fillOutputSlots(
  html: string,
  steps: readonly Step[],
  examples: ReadonlyMap<string, Example>,
): string {
  return html.replaceAll(/<div data-output-of="([^"]+)"><\/div>/g, (_, id: string) => {
    const step = steps.find((each) => each.id === id);
    return step === undefined ? '' : stepOutput(step, examples.get(id));
  });
}

function stepOutput(step: Step, example: Example | undefined): string {
  const output = example === undefined ? sampleOf(step) : exampleOf(step, example);
  // A sample is its own condition.
  const isPlain = step.expectations.every(
    (each) =>
      !('stream' in each) ||
      each.kind === 'json' ||
      (each.kind === 'text' && each.lines.length > 0),
  );
  const condition = isPlain && !example?.output ? '' : conditionOf(step);
  const caption = example === undefined ? 'Expected output' : 'Example from a test run';
  const parts = [
    output && `<p class="output-caption">${caption}</p><pre><samp>${output}</samp></pre>`,
    condition && `<p class="condition">${condition}</p>`,
    example?.changes ? showChanges(example.changes) : '',
  ].join('');
  return parts && `<div class="output not-content" data-pagefind-ignore>${parts}</div>`;
}

function showChanges(lines: readonly string[]): string {
  if (lines.length === 0)
    return '<p class="condition">In its test, this changed no file or setting that the audit compares.</p>';
  const objects = [...new Set(lines.flatMap((line) => /^(\S.*) on /.exec(line)?.[1] ?? []))];
  const names = objects.slice(0, 3).map((name) => `<code>${escapeHtml(name)}</code>`);
  const summary = `In its test, this changed ${inList(objects.length > 3 ? [...names, 'more'] : names)}`;
  return `<details class="changed"><summary>${summary}</summary><pre><samp>${escapeHtml(lines.join('\n'))}</samp></pre></details>`;
}
