import type { SyntaxNode } from 'unbash';
import type { Step } from '../../../model/runbook.ts';
import { listStepNodes } from '../changes/possible-changes.ts';
import { type CheckedPage, codeSpan, listReadersSteps, type Violation } from '../rule.ts';

/** Matches an `!` that no backslash escapes, and that does not begin a set such as `[!0-9]`. */
const exclamationMark = /(?<![\\[])!/g;
/** Before these characters, bash leaves it alone. */
const harmlessNext = /[\s="]/;

/** Only an interactive shell expands its history, so no test sees this mistake. */
export function* historyExpansion({ runbook, lines }: CheckedPage): Iterable<Violation> {
  for (const step of listReadersSteps(runbook)) {
    if (step.language !== 'shell' || !step.code.includes('!')) continue;
    const [start] = listStepNodes(step).flatMap((node) => listExpanded(node, step));
    if (start === undefined) continue;
    yield {
      code: 'check/history-expansion',
      span: codeSpan(lines, step, { start, end: start + 1 }),
      message:
        "Unexpected `!` between double quotes, expected single quotes: a reader's terminal takes it for an earlier command",
      hint: `end the double quotes around it, as in \`"ready"'!'"now"\``,
    };
  }
}

/** Returns the offset of each `!` in the node that an interactive bash would expand. */
function listExpanded(node: SyntaxNode, { code }: Step): readonly number[] {
  if (node.type !== 'DoubleQuoted') return [];
  return node.parts
    .filter(({ type }) => type === 'Literal')
    .flatMap(({ text, pos }) => [...text.matchAll(exclamationMark)].map(({ index }) => pos + index))
    .filter((at) => code[at] === '!' && !harmlessNext.test(code.charAt(at + 1)));
}
