import { type CheckedPage, lineSpan, type Violation } from '../rule.ts';

/** Headings that promise what only the sections Setup and Teardown keep. */
const meant: Readonly<Record<string, 'Setup' | 'Teardown'>> = {
  setup: 'Setup',
  teardown: 'Teardown',
  tearingdown: 'Teardown',
  cleanup: 'Teardown',
  cleaningup: 'Teardown',
  tidyup: 'Teardown',
};

/** What readers take for a heading: one of any level, emphasis at the start of a line, HTML, or a word on its own. */
const labels = [
  /^#{1,6}\s*(.+?)[\s#]*$/,
  /^(?:\d+[.)]\s+|[-+*]\s+)?[*_]{1,3}([^*_]+)[*_]{1,3}(?:$|[\s:.])/,
  /^(?:<\w+[^>]*>\s*)+([^<]+)<\//,
  /^([A-Z][\w -]+):?$/,
];

/** After a failure only the section Teardown runs, whatever another heading says. */
export function* misplacedTeardown({ runbook, lines }: CheckedPage): Iterable<Violation> {
  const prose = withoutBlocks(lines);
  for (const section of runbook.sections) {
    const last = section.steps.at(-1)?.span.line ?? 0;
    for (let line = section.line; line < last; line++) {
      const label = labelOf(prose[line - 1] ?? '');
      const wanted = label === undefined ? undefined : wordOf(label);
      if (label === undefined || wanted === undefined || label === runbook.title) continue;
      if (section.role === 'teardown' || section.title === wanted) continue;
      // The parser reports `## Tear down`.
      if (line === section.line && /^(?:setup|teardown)$/.test(lettersOf(label))) continue;
      yield {
        code: 'check/misplaced-teardown',
        span: lineSpan(lines, line),
        message: `Unexpected steps below \`${label}\`, expected them below \`## ${wanted}\``,
        hint:
          wanted === 'Teardown'
            ? 'only the section `## Teardown` also runs after a failure'
            : 'only the section `## Setup` runs before everything else',
      };
    }
  }
}

function labelOf(line: string): string | undefined {
  const text = line.replace(/^[\s>]+/, '').trimEnd();
  if (text.length > 200) return undefined;
  return labels.map((label) => label.exec(text)?.[1]).find((label) => label !== undefined);
}

/** `Teardown (always)` and `Teardown: remove the key` count too. */
function wordOf(label: string): string | undefined {
  const letters = lettersOf(
    label.replace(/^(?:step\s*)?\d+[.):]\s*/i, '').replace(/\s*[(:].*/, ''),
  );
  return Object.hasOwn(meant, letters) ? meant[letters] : undefined;
}

function lettersOf(label: string): string {
  return label.toLowerCase().replaceAll(/[^a-z]/g, '');
}

/** The lines, with those of the front matter and of fenced blocks empty: `# Clean up` is a comment there. */
function withoutBlocks(lines: readonly string[]): readonly string[] {
  const start = lines[0] === '---' ? lines.indexOf('---', 1) : -1;
  let open: string | undefined;
  return lines.map((line, index) => {
    if (index <= start) return '';
    const [, mark] = /^[\s>]*(?:[-+*]\s+|\d+[.)]\s+)?(`{3,}|~{3,})/.exec(line) ?? [];
    if (open === undefined) open = mark;
    else if (mark?.startsWith(open)) open = undefined;
    return open === undefined ? line : '';
  });
}
