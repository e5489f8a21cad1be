// Finds what an SQL step may do outside its transaction, so that a rollback does not take it back.
import { listCalls, listExecuted } from './effects.ts';
import { listIncludeCommands } from './included-files.ts';
import { findNodes } from './parser.ts';
import { type PsqlCommand, readSqlScript, type SqlStatement } from './script.ts';
import { readControl } from './transactions.ts';

/**
 * Matches PostgreSQL's functions that change something, such as `pg_terminate_backend`. It allows most of them in a
 * read-only transaction, and a rollback takes hardly any back.
 */
export const changingFunction =
  /^(?:pg_(?:terminate_backend|cancel_backend|reload_conf|promote|switch_wal|rotate_logfile|(?:drop|create_\w+|copy_\w+)_replication_slot|sync_replication_slots|replication_slot_advance|logical_slot_get_(?:binary_)?changes|logical_emit_message|replication_origin_(?:create|drop|advance)|wal_replay_(?:pause|resume)|backup_(?:start|stop)|(?:start|stop)_backup|create_restore_point|stat_reset\w*|stat_statements_reset|file_(?:write|rename|unlink))|setval|lo_(?:unlink|export)|dblink_exec)$/i;

/** Returns the first such function or command. What the database's own functions and triggers do is not known. */
export function findOutsideEffect(code: string): string | undefined {
  const [unread] = listIncludeCommands(code);
  if (unread !== undefined) return `\\${unread.name} ${unread.args}`;
  return readSqlScript(code)
    .parts.map((part) => (part.kind === 'command' ? findProgram(part) : findInStatement(part)))
    .find(Boolean);
}

/** psql starts a program for a backquote, and for output to `|command`. */
export function findProgram({ name, args }: PsqlCommand): string | undefined {
  const unquoted = args.replaceAll(/'(?:[^'\\]|\\.)*'/g, "''");
  const pipes = /^(?:gx?|o|out|w|write)$/.test(name) && /(?:^|\s)\|/.test(unquoted);
  return name === '!' || pipes || unquoted.includes('`') ? `\\${name}` : undefined;
}

/** Matches a text that begins with a statement which commits, or has one after a semicolon. */
const commits = /(?:^|;)\s*(?:commit|end|prepare\s+transaction)\b/i;

function findInStatement(statement: SqlStatement): string | undefined {
  const { nodes, texts } = listExecuted(statement);
  const isGenerated = statement.sentBy === 'gexec';
  if (
    readControl(statement) === 'commit' ||
    (isGenerated && texts.some((text) => commits.test(text)))
  )
    return 'COMMIT';
  if (findNodes(nodes, 'CopyStmt').some(({ is_program }) => is_program)) return 'COPY … PROGRAM';
  const inTexts = texts.flatMap((text) => text.match(/\w+(?=\s*\()/g) ?? []);
  const called = [...listCalls(nodes), ...inTexts].find(actsOutside);
  return called && `${called}()`;
}

/** An extension may be in any schema. `dblink` runs its query in another session, which commits by itself. */
function actsOutside(call: string): boolean {
  const name = call.replace(/^.*\./, '');
  return changingFunction.test(name) || /^dblink(?:_send_query)?$/i.test(name);
}
