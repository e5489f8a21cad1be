// Converts a step to code for the page's shell.
import type { Step } from '../model/runbook.ts';
import { quoteForBash } from './quote.ts';

/** Bash code that executes the step. One line, unless the step itself is shell code. */
export function shellTextOf(step: Step): string {
  switch (step.language) {
    case 'text':
      throw new Error('Cannot execute a step by hand');
    case 'shell':
      // `eval` limits the redirection to this code, even if the code has syntax errors.
      return step.mergesStderr ? `\\builtin eval ${quoteForBash(step.code)} 2>&1` : step.code;
    case 'python':
      return `python3 -c ${quoteForBash(atItsLine(step))}`;
    case 'node':
      return `node --input-type=module -e ${quoteForBash(atItsLine(step))}`;
  }
}

/** Leading line breaks, so that tracebacks have the right line number. */
function atItsLine({ code, codeLine }: Step): string {
  return '\n'.repeat(codeLine - 1) + code.replaceAll('\r\n', '\n').replace(/\r$/, '');
}
