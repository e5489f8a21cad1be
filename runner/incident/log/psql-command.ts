// Composes the text that a reader copies into a psql that is already open.
import type { Step } from '../../model/runbook.ts';
import { type Need, setInPsql } from './command.ts';

/** A terminal gives psql all pasted lines at once, and a command of psql would take the later ones as its arguments. */
export const commandEnd = '\\\\';

export type PsqlStep = Pick<Step, 'code'> & Partial<Pick<Step, 'sql' | 'risk'>>;

/** Returns the lines that give psql the values of an SQL step. */
export function listPsqlValues(
  { sql }: Step,
  needs: readonly Need[],
  values: Readonly<Record<string, string>>,
): readonly string[] {
  return (sql?.values ?? []).map(({ name }) =>
    setInPsql(`\\getenv ${name} ${name}`, needs, values),
  );
}

/**
 * Returns the step's code between the lines of its transaction. An open psql goes on after an error, so only a transaction keeps the rest of a
 * step from running. A step without one gets no text. Nor does one with a backslash, which may be a command of psql whose
 * failure leaves the transaction intact, or with a tab, which a terminal may complete.
 */
export function wrapForPsql({
  sql,
  code,
  risk,
}: PsqlStep): readonly [string, string, string] | undefined {
  if (!sql?.isOneTransaction || /[\\\t]/.test(code)) return undefined;
  // With that setting from a .psqlrc, the statements after an error would be committed.
  const begin =
    risk === 'read-only' ? 'BEGIN READ ONLY;' : '\\set ON_ERROR_ROLLBACK off \\\\ BEGIN;';
  const semicolon = sql.ends[0]?.lacksSemicolon ? '; ' : '';
  return [keepQuiet(begin), code, semicolon + keepQuiet('COMMIT;')];
}

/** The step's expected output has no `BEGIN` and no `COMMIT`. */
function keepQuiet(statement: string): string {
  return `\\set QUIET on \\\\ ${statement} \\unset QUIET ${commandEnd}`;
}
