// Converts a step to code for the page's shell.
import { findCommand, nameClient } from '../model/clients.ts';
import { expectedExitOf } from '../model/exit-code.ts';
import type { Step } from '../model/runbook.ts';
import { untilFailure } from './failed-commands.ts';
import { quoteForBash } from './quote.ts';
import { feedSqlStep } from './sql-session.ts';
import { makeStrict } from './strict-code.ts';

/** Bash code that executes the step in a shell that has `failureTraps`. */
export function shellTextOf(step: Step): string {
  if (step.language === 'text') throw new Error('Cannot execute a step by hand');
  return step.language === 'shell' ? strictTextOf(step) : clientTextOf(step);
}

/**
 * The client does not start while a variable of its own or of the query is not set: `psql -h ''` would go to the local
 * server. A here-document would need room on the disk, so the step comes through a pipe.
 */
function clientTextOf(step: Step): string {
  const command = findCommand(step);
  if (command === undefined) {
    const problem = `\`clients\` of the config has no \`${nameClient(step)}\``;
    return `(builtin echo ${quoteForBash(problem)} >&2; builtin exit 127)`;
  }
  const start = (line: string) => `\\builtin eval ${quoteForBash(line)}`;
  // Without a terminal, psql would take the first line of the step for a password.
  if (step.sql)
    return `(set -u; ${feedSqlStep(step, step.sql, start(`${command} --no-password`))})`;
  return `(set -u; builtin printf '%s\\n' ${quoteForBash(atItsLine(step))} | ${start(command)})`;
}

function strictTextOf(step: Step): string {
  const expected = expectedExitOf(step);
  const { code, beginsEarly } = makeStrict(withPlainLineEnds(step.code), {
    acceptsFailure: expected !== 0,
    acceptsAnswers: expected === 'any',
  });
  return untilFailure(code, { beginsEarly, mergesStderr: step.mergesStderr === true });
}

/** Leading line breaks, so that the client's errors have the right line number. */
function atItsLine({ code, codeLine }: Step): string {
  return '\n'.repeat(codeLine - 1) + withPlainLineEnds(code);
}

/** In a page with CR LF line ends, arguments must not end with `\r`. */
function withPlainLineEnds(code: string): string {
  return code.replaceAll('\r\n', '\n').replace(/\r$/, '');
}
