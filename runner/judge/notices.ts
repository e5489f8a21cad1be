// Tells PostgreSQL's notices from the result in a paste. A run gets them on standard error, and a terminal shows both.
import type { Step } from '../model/runbook.ts';

/** Matches `NOTICE:  …` at psql's prompt, and `psql:<stdin>:3: WARNING:  …` from a script. */
const notice = /^(?:psql:\S* )?(?:NOTICE|WARNING|INFO|LOG|DEBUG): {2}/;
/** Matches the further fields of a message. */
const field = /^(?:DETAIL|HINT|CONTEXT|QUERY|LOCATION): {2}/;

export function usesPsql({
  code,
  language,
}: {
  readonly code: string;
  readonly language?: string;
}): boolean {
  return language === 'sql' || /\bpsql\b/.test(code);
}

/** Returns the two streams that a run would have seen. All is standard output if the step is judged by its notices. */
export function separateNotices(step: Step, text: string): { stdout: string; stderr: string } {
  const isJudgedByNotices =
    step.mergesStderr === true ||
    /2>&1|\|&/.test(step.code) ||
    step.expectations.some((each) => 'stream' in each && each.stream === 'stderr');
  if (!usesPsql(step) || isJudgedByNotices) return { stdout: text, stderr: '' };
  const results: string[] = [];
  const notices: string[] = [];
  let isNotice = false;
  for (const line of text.split('\n')) {
    isNotice = notice.test(line) || (isNotice && field.test(line));
    (isNotice ? notices : results).push(line);
  }
  return { stdout: results.join('\n'), stderr: notices.join('\n') };
}
