// Adds to each step what the page says about it outside its fence: its warning, and the refusals of its tools.
import type { Section, Step } from '../../model/runbook.ts';

const calloutStart = /^:::(?:caution|danger)(?:\[(.*)\])?\s*$/;
const alertStart = /^>\s*\[!(?:WARNING|CAUTION)\]\s*$/i;

export function withNotes(
  sections: readonly Section[],
  lines: readonly string[],
  refusals: readonly string[] = [],
): readonly Section[] {
  const annotate = (step: Step): Step => {
    const warning = readWarning(lines, step.span.line);
    const canRefuse = refusals.length > 0 && !step.isByHand;
    return { ...step, ...(warning && { warning }), ...(canRefuse && { refusals }) };
  };
  return sections.map((section) => ({
    ...section,
    // Setup and Teardown prepare a run. If they cannot, that is no decision for a person.
    steps: section.role === 'body' ? section.steps.map(annotate) : section.steps,
  }));
}

/** Reads the callout that ends directly above a line: Starlight's `:::caution`, or GitHub's `> [!WARNING]`. */
function readWarning(lines: readonly string[], line: number): string | undefined {
  let last = line - 2;
  while (lines[last]?.trim() === '') last -= 1;
  const text = lines[last]?.trim() === ':::' ? readCallout(lines, last) : readAlert(lines, last);
  return text?.join(' ').replaceAll(/\s+/g, ' ').trim();
}

function readCallout(lines: readonly string[], last: number): readonly string[] | undefined {
  let first = last - 1;
  while (first > 0 && !lines[first]?.startsWith(':::')) first -= 1;
  const start = calloutStart.exec(lines[first] ?? '');
  if (start === null) return undefined;
  const title = start[1] ? [`${start[1]}:`] : [];
  return [...title, ...lines.slice(first + 1, last)];
}

function readAlert(lines: readonly string[], last: number): readonly string[] | undefined {
  let first = last + 1;
  while (lines[first - 1]?.startsWith('>')) first -= 1;
  if (!alertStart.test(lines[first] ?? '')) return undefined;
  return lines.slice(first + 1, last + 1).map((text) => text.slice(1));
}
