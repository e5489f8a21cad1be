// Finds blocks that the shell cannot parse. A run would notice only when it gets there, perhaps after a change.
import { parse } from 'unbash';
import type { Step } from '../../../model/runbook.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

interface ParseError {
  readonly message: string;
  readonly pos: number;
}

/** For example `<sha>` or `<pod name>`. */
const placeholder = /<[A-Za-z][\w .-]*>/g;

export function* shellSyntax({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step } of scripts) {
    // A fence among the commands has a diagnostic of its own.
    const isExempt = expectsFailure(step) || /^\s*```/m.test(step.code);
    const error = isExempt ? undefined : findError(step.code);
    if (error === undefined) continue;
    const written = findPlaceholderAt(step.code, error.pos);
    const start = written?.index ?? Math.min(error.pos, step.code.trimEnd().length - 1);
    yield {
      code: 'check/shell-syntax',
      span: codeSpan(lines, step, { start, end: start + (written?.[0].length ?? 1) }),
      message: written
        ? `The shell cannot parse this block: it takes \`${written[0]}\` for redirections`
        : `The shell cannot parse this block: ${error.message}`,
      ...(written && { hint: 'declare a parameter under `parameters:`, and use its variable' }),
    };
  }
}

/** Such a step may be there to show the error. */
function expectsFailure({ expectations }: Step): boolean {
  return expectations.some((each) => each.kind === 'exit-code' && each.code === 2);
}

/** The parser reads the scripts in `$(…)` on demand, and each has its own errors. As JSON they are all there. */
function findError(code: string): ParseError | undefined {
  let first: ParseError | undefined;
  JSON.stringify(parse(code), (key, value) => {
    if (key === 'errors') first ??= value?.[0];
    return value;
  });
  return first;
}

function findPlaceholderAt(code: string, pos: number): RegExpExecArray | undefined {
  return [...code.matchAll(placeholder)].find(
    ({ index, 0: text }) => index <= pos && code.slice(index + text.length, pos).trim() === '',
  );
}
