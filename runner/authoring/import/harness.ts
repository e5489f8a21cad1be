// What cram, prysk and scrut provide around a test, and a runbook does not.
import type { ImportNote } from './page.ts';

const variables = /\$\{?(TESTDIR|TESTFILE|TESTSHELL|CRAMTMP|PRYSK_TEMP|LANG|LANGUAGE|LC_ALL|TZ)\b/;

/** `line`: where the command begins. */
export function harnessNotes(code: readonly string[], line: number): readonly ImportNote[] {
  const text = code.join('\n');
  const name = variables.exec(text)?.[1];
  return [
    ...(name === undefined ? [] : [`the original tool sets \`$${name}\`; a runbook does not`]),
    ...(/\bexit 80\b/.test(text) ? ['`exit 80` skipped the test; in a runbook, it fails'] : []),
  ].map((message) => ({ line, message }));
}
