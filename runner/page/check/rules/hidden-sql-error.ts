import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import type { Call } from '../shell/inner-commands.ts';

/** Matches `-c`, `-Atc` and `--command=…`, but not `-Uc`, in which `c` is a value. */
const commandOption = /^(?:-[aAbeEnqtwWxX1]*c|--command(?:=|$))/;
const fileOption = /^(?:-[aAbeEnqtwWxX1]*f|--file(?:=|$))/;
const stops = /ON_ERROR_STOP(?:[= ]+["']?(?:1|on|true|yes)\b|=?$)/im;

/** Unless `ON_ERROR_STOP` is set, psql goes on after an error, and only the error of a last `-c` is in its exit code. */
export function* hiddenSqlError({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, events } of traces) {
    for (const event of events) {
      if (event.kind !== 'call' || !hidesErrors(event.call)) continue;
      yield {
        code: 'check/hidden-sql-error',
        span: codeSpan(lines, step, event.at),
        message:
          'Unexpected `psql` without `ON_ERROR_STOP`, expected an SQL error to fail the step',
        hint: 'write an `sql` step, or add `-v ON_ERROR_STOP=1`',
      };
    }
  }
}

function hidesErrors({ name, args, input, source }: Call): boolean {
  if (name !== 'psql' || [...args, ...input].some(({ text }) => stops.test(text))) return false;
  const commands = args.filter(({ text }) => commandOption.test(text)).length;
  if (commands > 1 || args.some(({ text }) => fileOption.test(text))) return true;
  return commands === 0 && (input.length > 0 || source !== undefined);
}
