// Recognises SQL that is safe to run unattended: it changes nothing, and reads no credential of the server.
// Whatever is not listed here is in doubt, and so is not safe.
import { hideComments, hideQuotes, listStatements } from '../../../model/sql-text.ts';

/** These words may stand before a parenthesis, and call nothing. */
const keywords =
  'select|from|where|and|or|not|in|as|on|join|using|over|filter|exists|any|all|by|when|then|else|case|having|distinct|values|lateral|union|array|between|numeric';
const plainFunctions =
  'count|sum|min|max|avg|round|abs|floor|ceil|coalesce|nullif|greatest|least|cast|extract|date_trunc|date_part|now|clock_timestamp|age|left|right|length|lower|upper|substr|substring|trim|concat|format|to_char|string_agg|array_agg|array_length|cardinality|unnest|row_number|rank|version|current_database|current_setting|txid_current_snapshot|mxid_age';
/** Matches functions such as `pg_size_pretty`, `pg_current_wal_lsn` and `pg_is_in_recovery`. */
const serverFunctions = String.raw`pg_(?:size_pretty|\w+_size|is_\w+|current_wal_\w+|last_\w+|wal_lsn_diff|walfile_name|blocking_pids|backend_pid|postmaster_start_time|get_\w+def)`;
const harmlessCall = new RegExp(`^(?:${keywords}|${plainFunctions}|${serverFunctions})$`, 'i');

/** These write, lock rows or may never end. */
const doubtful = /\b(?:into|insert|update|delete|merge|share|recursive)\b/i;
/** These views and settings may hold a credential. */
const secret = /secret|passw|shadow|token|authid|conninfo|user_mapping|pg_subscription\b|hba/i;

export function isPlainQuery(code: string): boolean {
  const statements = listStatements(code);
  const bare = hideQuotes(code);
  const calls = [...bare.matchAll(/([\w.]+)\s*\(/g)].map(([, name = '']) => name);
  // A quoted name may be that of any function.
  if (/"\s*\(/.test(code) || secret.test(hideComments(code)) || doubtful.test(bare)) return false;
  return (
    statements.length > 0 &&
    statements.every(({ text }) =>
      /^(?:select|with|show)\b|^\\(?:x|l|d[a-zA-Z]*)\+?(?:\s|$)/i.test(text),
    ) &&
    !bare.includes('`') &&
    calls.every((name) => harmlessCall.test(name.replace(/^pg_catalog\./, '')))
  );
}
