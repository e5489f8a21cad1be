// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Writes what psql reads for an SQL step: the values, the limits, and the step's own text.
import { isOneTransaction } from '../model/clients.ts';
import type { Step } from '../model/runbook.ts';
import { listSqlValues } from '../model/sql-text.ts';
import { quoteForBash } from './quote.ts';

/**
 * Prints `\set NAME '\101…' \\ `. As arguments, values would be read again by the shell behind a client such as `ssh`.
 * With every byte in octal, none can end the quotes in any encoding.
 */
const printValue = [
  '__rb_set() { local LC_ALL=C __rb_i __rb_c',
  `builtin printf '%s' "\\\\set $1 '"`,
  'for ((__rb_i = 0; __rb_i < ${#2}; __rb_i++)); do builtin printf -v __rb_c %d "\'${2:__rb_i:1}"',
  "builtin printf '\\\\%03o' $((__rb_c & 255)); done",
  `builtin printf '%s' "' \\\\\\\\ "; }`,
].join('; ');

/** Returns bash code that prints the script. `text` is the step's code below at least one line break. */
export function printSqlScript(step: Step, text: string): string {
  const values = listSqlValues(step.code).map((name) => `__rb_set ${name} "$${name}"`);
  const script = `${writeOpening(step)} \\unset QUIET${text}\n; \\set QUIET on \\\\ ${writeClosing(step)}`;
  return [printValue, ...values, `builtin printf '%s\\n' ${quoteForBash(script)}`].join('; ');
}

/**
 * The server ends a statement at the step's limit, and from release 14 on also when psql has gone. Inside a transaction,
 * the settings end with it, so a pooler hands them to no other client. After this query, nothing can make a read-only
 * transaction writable.
 */
function writeOpening(step: Step): string {
  const limitMs = step.background ? 0 : step.timeoutMs;
  const limits = `(VALUES ('statement_timeout', '${limitMs}'), ('client_connection_check_interval', '100')) AS limits (name, value)`;
  const setLimits = `SELECT count(set_config(name, value, ${isOneTransaction(step)})) AS __rb_limits FROM ${limits} JOIN pg_settings USING (name) \\gset \\\\`;
  return step.risk === 'read-only' ? `SET TRANSACTION READ ONLY; ${setLimits}` : setLimits;
}

/** Behind `ssh`, psql outlives a step that has timed out, and would commit it once its statements have ended. */
function writeClosing(step: Step): string {
  if (!isOneTransaction(step))
    return "SELECT count(set_config(name, NULL, false)) AS __rb_limits FROM pg_settings WHERE name IN ('statement_timeout', 'client_connection_check_interval') \\gset";
  if (step.risk === 'read-only' || step.background) return '';
  const isLate = `clock_timestamp() > now() + interval '${step.timeoutMs} ms'`;
  return `DO $$ BEGIN IF ${isLate} THEN RAISE 'The step has timed out'; END IF; END $$;`;
}
