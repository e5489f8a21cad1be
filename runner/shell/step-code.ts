// Converts a step to code for the page's shell.
import { findCommand, nameClient } from '../model/clients.ts';
import { expectedExitOf } from '../model/exit-code.ts';
import type { Step } from '../model/runbook.ts';
import { quoteForBash } from './quote.ts';
import { feedSqlStep } from './sql-session.ts';
import { runWatched } from './watch/checks.ts';
import { insertChecks } from './watch/insert-checks.ts';

/**
 * Bash code that executes the step in a shell that has the functions of `defineChecks`. With `awaitsVerdict`, an SQL change
 * stops before its `COMMIT`, which only a session can answer.
 */
export function shellTextOf(step: Step, { awaitsVerdict = false } = {}): string {
  if (step.language === 'text') throw new Error('Cannot execute a step by hand');
  return step.language === 'shell' ? watchedTextOf(step) : clientTextOf(step, awaitsVerdict);
}

/**
 * The client does not start while a variable of its own or of the query is not set: `psql -h ''` would go to the local
 * server. A here-document would need room on the disk, so the step comes through a pipe.
 */
function clientTextOf(step: Step, awaitsVerdict: boolean): string {
  const command = findCommand(step);
  if (command === undefined) {
    const problem = `\`clients\` of the config has no \`${nameClient(step)}\``;
    return `(builtin echo ${quoteForBash(problem)} >&2; builtin exit 127)`;
  }
  const start = (line: string) => `\\builtin eval ${quoteForBash(line)}`;
  // Without a terminal, psql would take the first line of the step for a password.
  const client = start(`${command} --no-password`);
  if (step.sql) return `(set -u; ${feedSqlStep(step, step.sql, client, awaitsVerdict)})`;
  return `(set -u; builtin printf '%s\\n' ${quoteForBash(atItsLine(step))} | ${start(command)})`;
}

function watchedTextOf(step: Step): string {
  const expected = expectedExitOf(step);
  const mergesStderr = step.mergesStderr === true;
  const watched = insertChecks(
    withPlainLineEnds(step.code),
    { line: step.codeLine, acceptsFailure: expected !== 0, hasTable: expected === 'any' },
    {
      tolerance: 'none',
      consequence: 'end',
      purpose: step.risk === 'read-only' ? 'read-only' : 'change',
    },
  );
  return runWatched(watched, step.codeLine, mergesStderr);
}

/** Leading line breaks, so that the client's errors have the right line number. */
function atItsLine({ code, codeLine }: Step): string {
  return '\n'.repeat(codeLine - 1) + withPlainLineEnds(code);
}

/** In a page with CR LF line ends, arguments must not end with `\r`. */
function withPlainLineEnds(code: string): string {
  return code.replaceAll('\r\n', '\n').replace(/\r$/, '');
}
