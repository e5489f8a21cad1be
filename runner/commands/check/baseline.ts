// Leaves out the findings that a team has accepted for now, so that `check` reports only new ones.
import * as z from 'zod';
import { UserError } from '../../errors.ts';
import type { Diagnostic } from '../../model/diagnostic.ts';
import { readInput } from '../../system/read-input.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';

const baselineSchema = z.object({
  diagnostics: z.array(z.object({ file: z.string(), code: z.string(), message: z.string() })),
});

type Known = z.infer<typeof baselineSchema>['diagnostics'][number];

/** `file` is the output of an earlier `check --json`. */
export function readBaseline(file: string, cwd: string): readonly Known[] {
  const hint = `write it with \`runbook check PATH --json > ${file}\``;
  let bytes: Uint8Array;
  try {
    bytes = readInput(file, cwd);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new UserError(`The baseline \`${file}\` could not be read (${code})`, hint, { cause });
  }
  const text = decodeUtf8(bytes, file);
  try {
    return baselineSchema.parse(JSON.parse(text)).diagnostics;
  } catch (cause) {
    throw new UserError(`Unexpected content of \`${file}\`, expected the JSON of \`check\``, hint, {
      cause,
    });
  }
}

/** Lines are not compared, because an edit above a finding moves it. Each entry excuses one finding. */
export function omitKnown(
  found: readonly Diagnostic[],
  baseline: readonly Known[],
): readonly Diagnostic[] {
  const identify = ({ file, code, message }: Known) => JSON.stringify([file, code, message]);
  const unused = Map.groupBy(baseline, identify);
  return found.filter((diagnostic) => unused.get(identify(diagnostic))?.pop() === undefined);
}
