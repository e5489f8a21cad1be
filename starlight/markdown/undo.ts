// The undo of a change: folded, so that nobody copies it as the next step.
import type { RootContent } from 'mdast';
import type { Runbook, Step } from '../../runner/index.ts';
import type { StepData } from '../browser/step-data.ts';
import { escapeHtml } from '../text/html.ts';
import { container } from './container.ts';
import { stepData } from './step-data.ts';

export function foldUndo({ id }: Step, group: RootContent): RootContent {
  return container('runbookUndo', { className: ['undo'] }, [
    {
      type: 'html',
      value: `<details><summary data-pagefind-ignore>Undo ${escapeHtml(id)}</summary>`,
    },
    group,
    { type: 'html', value: '</details>' },
  ]);
}

/** It has the values of a step directly after the change. */
export function describeUndo(change: Step, undo: Step, page: Runbook): StepData {
  const { each, remedy } = change;
  const placed = { ...undo, ...(each && { each }), ...(remedy && { remedy }) };
  const sections = page.sections.map((section) => ({
    ...section,
    steps: section.steps.flatMap((step) => (step === change ? [step, placed] : step)),
  }));
  return stepData([placed], { ...page, sections });
}
