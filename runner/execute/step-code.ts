// Converts a step to code for the page's shell.
import { expectedExitOf } from '../model/exit-code.ts';
import type { Step } from '../model/runbook.ts';
import { untilFailure } from './failed-commands.ts';
import { quoteForBash } from './quote.ts';
import { makeStrict } from './strict-code.ts';

/** Bash code that executes the step in a shell that has `failureTraps`. */
export function shellTextOf(step: Step): string {
  switch (step.language) {
    case 'text':
      throw new Error('Cannot execute a step by hand');
    case 'shell':
      return strictTextOf(step);
    case 'python':
      return `python3 -c ${quoteForBash(atItsLine(step))}`;
    case 'node':
      return `node --input-type=module -e ${quoteForBash(atItsLine(step))}`;
  }
}

function strictTextOf(step: Step): string {
  const expected = expectedExitOf(step);
  const { code, beginsEarly } = makeStrict(withPlainLineEnds(step.code), {
    acceptsFailure: expected !== 0,
    acceptsAnswers: expected === 'any',
  });
  return untilFailure(code, { beginsEarly, mergesStderr: step.mergesStderr === true });
}

/** Leading line breaks, so that tracebacks have the right line number. */
function atItsLine({ code, codeLine }: Step): string {
  return '\n'.repeat(codeLine - 1) + withPlainLineEnds(code);
}

/** In a page with CR LF line ends, arguments must not end with `\r`. */
function withPlainLineEnds(code: string): string {
  return code.replaceAll('\r\n', '\n').replace(/\r$/, '');
}
