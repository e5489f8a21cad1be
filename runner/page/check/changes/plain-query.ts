// Recognises SQL that is safe to run unattended: it changes nothing, and reads no credential of the server.
// Whatever is not listed here is in doubt, and so is not safe.
import { listCalls } from '../../sql/effects.ts';
import { listEntries } from '../../sql/parser.ts';
import { type PsqlCommand, readSqlScript, type SqlStatement } from '../../sql/script.ts';

const plainFunctions =
  'count|sum|min|max|avg|round|abs|floor|ceil|extract|date_trunc|date_part|now|clock_timestamp|age|left|right|length|lower|upper|substr|substring|[blr]trim|timezone|concat|format|to_char|string_agg|array_agg|array_length|cardinality|unnest|row_number|rank|version|current_database|current_setting|txid_current_snapshot|mxid_age';
/** Matches functions such as `pg_size_pretty`, `pg_current_wal_lsn` and `pg_is_in_recovery`. */
const serverFunctions = String.raw`pg_(?:size_pretty|\w+_size|is_\w+|current_wal_\w+|last_\w+|wal_lsn_diff|walfile_name|blocking_pids|backend_pid|postmaster_start_time|get_\w+def)`;
export const harmlessFunction = new RegExp(`^(?:${plainFunctions}|${serverFunctions})$`);

/** These parts of a query write, lock rows or may never end. */
const doubtful = /^(?:intoClause|lockingClause|recursive|(?:Insert|Update|Delete|Merge)Stmt)$/;
/** These views and settings may hold a credential. */
const secret = /secret|passw|shadow|token|authid|conninfo|user_mapping|pg_subscription\b|hba/i;

export function isPlainQuery(code: string): boolean {
  const { parts, uncommented, unclosed } = readSqlScript(code);
  return parts.length > 0 && !unclosed && !secret.test(uncommented) && parts.every(isPlain);
}

function isPlain(part: SqlStatement | PsqlCommand): boolean {
  if (part.kind === 'command')
    return /^(?:x|l|d[a-zA-Z]*)\+?$/.test(part.name) && !part.args.includes('`');
  const { node } = part;
  if (node === undefined || !('SelectStmt' in node || 'VariableShowStmt' in node)) return false;
  return (
    !listEntries(node).some(([key]) => doubtful.test(key)) &&
    listCalls(node).every((name) => harmlessFunction.test(name))
  );
}
