// Recognises SQL that is safe to run unattended: it changes nothing, and reads no credential of the server.
// Whatever is not listed here is in doubt, and so is not safe.
import type { Node } from 'libpg-query';
import { listCalls, listRelations } from '../../sql/effects.ts';
import { findNodes, listEntries } from '../../sql/parser.ts';
import { type PsqlCommand, readSqlScript, type SqlStatement } from '../../sql/script.ts';

const plainFunctions =
  'count|sum|min|max|avg|round|abs|floor|ceil|extract|date_trunc|date_part|now|clock_timestamp|age|left|right|length|lower|upper|substr|substring|[blr]trim|timezone|concat|format|to_char|string_agg|array_agg|array_length|cardinality|unnest|row_number|rank|version|current_database|current_setting|txid_current_snapshot|mxid_age';
/** Matches functions such as `pg_size_pretty`, `pg_current_wal_lsn` and `pg_is_in_recovery`. */
const serverFunctions = String.raw`pg_(?:size_pretty|\w+_size|is_\w+|current_wal_\w+|last_\w+|wal_lsn_diff|walfile_name|blocking_pids|backend_pid|postmaster_start_time|get_\w+def)`;
export const harmlessFunction = new RegExp(`^(?:${plainFunctions}|${serverFunctions})$`);

/** These parts of a query write, lock rows or may never end. */
const doubtful = /^(?:intoClause|lockingClause|recursive|(?:Insert|Update|Delete|Merge)Stmt)$/;
/** These views and settings may hold a credential. */
const secret =
  /secret|passw|shadow|token|authid|conninfo|user_mapping|pg_subscription\b|hba|file_settings|role_setting/i;
/** The commands of psql that list objects without their options. `\deu+`, `\dRs+` and `\drds` print passwords. */
const plainCommand = /^(?:x|l|d(?:[abDfgnpTux]|[Eimstv]+|P[itn]*|Rp)?S?)\+?$/;

export function isPlainQuery(code: string): boolean {
  const { parts, uncommented, unclosed } = readSqlScript(code);
  return parts.length > 0 && !unclosed && !secret.test(uncommented) && parts.every(isPlain);
}

function isPlain(part: SqlStatement | PsqlCommand): boolean {
  if (part.kind === 'command') return plainCommand.test(part.name) && !part.args.includes('`');
  const { node } = part;
  if (node === undefined || !('SelectStmt' in node || 'VariableShowStmt' in node)) return false;
  return (
    !mayShowAnySetting(node) &&
    !listEntries(node).some(([key]) => doubtful.test(key)) &&
    listCalls(node).every((name) => harmlessFunction.test(name))
  );
}

/** Among the settings are `primary_conninfo`, and those of applications, which have a dot and may be keys. */
function mayShowAnySetting(node: Node): boolean {
  if ('VariableShowStmt' in node) return /^all$|\./.test(node.VariableShowStmt.name ?? '');
  const relations = listRelations(node);
  if (!relations.some(({ relname }) => relname === 'pg_settings')) return false;
  const filter = 'SelectStmt' in node ? node.SelectStmt.whereClause : undefined;
  return relations.length > 1 || filter === undefined || !listsNames(filter);
}

/** Whether the condition is `name = '…'` or `name IN ('…', '…')`. */
function listsNames(condition: Node): boolean {
  if (!('A_Expr' in condition)) return false;
  const { kind, name, lexpr, rexpr } = condition.A_Expr;
  const read = (tree: unknown) => findNodes(tree, 'String').at(-1)?.sval;
  const isEquality = (kind === 'AEXPR_OP' || kind === 'AEXPR_IN') && read(name) === '=';
  return isEquality && read(lexpr) === 'name' && findNodes(rexpr, 'ColumnRef').length === 0;
}
