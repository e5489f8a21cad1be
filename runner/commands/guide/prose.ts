// Renders the page's text for a terminal, on first use.

import type { Step } from '../../model/runbook.ts';
import { withoutDrillText } from '../../parse/drill-marks.ts';
import { parseInline, parseProse } from '../../parse/markdown.ts';
import type { GuideRequest } from './guide-request.ts';
import { type PageProse, readPageProse } from './page/page-prose.ts';
import type { Look } from './page/screens.ts';

const widestText = 100;

export function proseOf(
  { opened, runbook, options }: GuideRequest,
  steps: readonly Step[],
): (look: Look) => PageProse {
  const whole = opened.sources.get(runbook.file) ?? '';
  const source = options.fixture === true ? whole : withoutDrillText(whole);
  const root = parseProse(source);
  const lines = source.split(/\r\n|\r|\n/);
  const all = runbook.sections.flatMap((section) => section.steps);
  const walked = new Set(steps.map(({ id }) => id));
  const expectations = all.flatMap((step) => step.expectations.map(({ span }) => span.line));
  const fences = new Set(all.map(({ span }) => span.line));
  const known = new Map<string, PageProse>();
  return (look) => {
    const key = String(look.width);
    const prose =
      known.get(key) ??
      readPageProse(root, {
        width: Math.min(look.width, widestText),
        colors: look.colors,
        lines,
        steps: fences,
        expectations: new Set(expectations.filter((line) => !fences.has(line))),
        asides: new Set(all.filter((step) => !walked.has(step.id)).map(({ span }) => span.line)),
        parseInline,
      });
    known.set(key, prose);
    return prose;
  };
}
