// Small pages for the tests of lint rules.

import type { Runbook } from '../../../../runner/model/runbook.ts';
import { checkRunbook } from '../../../../runner/page/check/check-runbook.ts';
import { parseRunbook } from '../../../../runner/page/parse/parse-runbook.ts';

/** A block is a line of prose, or an info string with its content. `facts` are further lines below `runbook:`. */
export function pageOf(blocks: readonly (string | readonly string[])[], facts = ''): string {
  const head = `---\ntitle: A page\nrunbook:\n  risk: low\n  duration: 5m\n  prerequisites: []\n  rollback: None.\n${facts}\n---\n\n## Steps`;
  const texts = blocks.map((block) =>
    typeof block === 'string' ? block : `\`\`\`${block.join('\n')}\n\`\`\``,
  );
  return `${[head, ...texts].join('\n\n')}\n`;
}

export function parsePage(text: string): Runbook {
  return parseRunbook({ path: 'page.md', text }).runbook;
}

/** The codes of the page's diagnostics that match, sorted. */
export function codesOf(text: string, about: RegExp): readonly string[] {
  const { runbook, diagnostics } = parseRunbook({ path: 'page.md', text });
  return [...diagnostics, ...checkRunbook(runbook, text, { template: [] })]
    .map(({ code }) => code)
    .filter((code) => about.test(code))
    .toSorted();
}

/** One command a line; ⏎ stands for a line break within it. */
export const rows = (text: string): string[] =>
  text
    .trim()
    .split('\n')
    .map((row) => row.replaceAll('⏎', '\n'));
