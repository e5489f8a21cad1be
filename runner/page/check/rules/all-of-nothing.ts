import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { programOf } from '../shell/program.ts';

/** `all` as a separate jq filter, with or without a condition; not `.all` or a part of another word. */
const asksForAll = /(?:^|[|;,([\s])all\s*(?:$|[|)\]};,(])/;
/** Filters that also count items or require one have handled the empty list. */
const countsToo = /\b(?:length|any|isempty)\b/;

/** jq's `all` is true for an empty list, so the expectation would hold without checking anything. */
export function* allOfNothing({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    for (const command of commands) {
      const program = programOf(command);
      if (program?.name !== 'jq') continue;
      const filter = program.args.find(
        ({ text, isQuoted }) => isQuoted && asksForAll.test(text) && !countsToo.test(text),
      );
      if (filter === undefined) continue;
      yield {
        code: 'check/all-of-nothing',
        span: codeSpan(lines, step, filter),
        message: 'Unexpected `all` on a list that may be empty, expected a check of its length too',
        hint: 'write `length > 0 and all(.[]; …)`, or show the list itself in the `expect` block',
      };
    }
  }
}
