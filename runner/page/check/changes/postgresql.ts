// Recognizes the changes of an SQL step in the trees of PostgreSQL's parser.
import type { FuncCall, Node } from 'libpg-query';
import type { RecognisedChange } from '../../../model/runbook.ts';
import { listExecuted } from '../../sql/effects.ts';
import { changingFunction } from '../../sql/outside-effects.ts';
import { findNodes, listEntries } from '../../sql/parser.ts';
import { listStatements, readSqlScript, type SqlStatement } from '../../sql/script.ts';
import { destructive, gravest, mutating, type Recogniser } from './change.ts';
import { statementChange } from './sql.ts';

/** These may also stand inside another statement, as in `WITH gone AS (DELETE …)`. */
const writes: Readonly<Record<string, string>> = {
  InsertStmt: 'INSERT INTO',
  UpdateStmt: 'UPDATE',
  DeleteStmt: 'DELETE FROM',
  MergeStmt: 'MERGE INTO',
};

/** The names of node types, and the word with which their statements begin. */
const definitions: readonly (readonly [RegExp, string])[] = [
  [/^(?:Create|Define|Index|Rule|View|CompositeType|ImportForeignSchema)/, 'CREATE'],
  [/^(?:Alter|Rename)/, 'ALTER'],
  [/^Drop/, 'DROP'],
  [/^Call/, 'CALL'],
  [/^Refresh/, 'REFRESH'],
  [/^Reindex/, 'REINDEX'],
  [/^Cluster/, 'CLUSTER'],
  [/^Reassign/, 'REASSIGN'],
];

/** Returns the gravest change that a statement is known to make. */
export function findSqlChange(statement: SqlStatement): RecognisedChange | undefined {
  const { nodes, texts } = listExecuted(statement);
  return gravest([
    ...nodes.map(
      (node) =>
        findDestruction(node) ?? findUtility(node) ?? findDefinition(node) ?? findWrite(node),
    ),
    ...texts.map(statementChange),
    ...findNodes(nodes, 'FuncCall').map(findCallChange),
  ]);
}

/** The parser also knows the functions that a shell step calls through psql, however their names are quoted. */
export const psqlCallChange: Recogniser = ({ name, args, input }) => {
  if (name !== 'psql') return undefined;
  const nodes = [...args, ...input]
    .map(({ text }) => text.replace(/^--command=|^-[a-zA-Z]*?c(?=\w+\s)/, ''))
    .filter((text) => text.includes('('))
    .flatMap((text) => listStatements(readSqlScript(text)))
    .flatMap((statement) => listExecuted(statement).nodes);
  return gravest(findNodes(nodes, 'FuncCall').map(findCallChange));
};

/** An extension may be in any schema, so only the last part of the name counts. */
function findCallChange({ funcname, args = [] }: FuncCall): RecognisedChange | undefined {
  const name = findNodes(funcname, 'String').at(-1)?.sval ?? '';
  if (changingFunction.test(name)) return mutating(name);
  if (!/^dblink(?:_open|_send_query)?$/.test(name)) return undefined;
  // The query runs in a session of its own, which is not read-only. Only a flag can follow it.
  const query = args.findLast((arg) => !('A_Const' in arg && arg.A_Const.boolval));
  const text = query && 'A_Const' in query ? query.A_Const.sval?.sval : undefined;
  if (text === undefined) return mutating(name);
  return gravest(listStatements(readSqlScript(text)).map(findSqlChange));
}

function findDestruction(node: Node): RecognisedChange | undefined {
  if ('TruncateStmt' in node) return destructive('TRUNCATE');
  if ('DropdbStmt' in node) return destructive('DROP DATABASE');
  if (!('DropStmt' in node)) return undefined;
  if (node.DropStmt.removeType === 'OBJECT_TABLE') return destructive('DROP TABLE');
  return node.DropStmt.removeType === 'OBJECT_SCHEMA' ? destructive('DROP SCHEMA') : undefined;
}

function findUtility(node: Node): RecognisedChange | undefined {
  if ('VacuumStmt' in node) return node.VacuumStmt.is_vacuumcmd ? mutating('VACUUM') : undefined;
  if (!('CopyStmt' in node)) return undefined;
  // The name is that of a file or a program on the server.
  return node.CopyStmt.is_from || node.CopyStmt.filename !== undefined
    ? mutating('COPY')
    : undefined;
}

function findDefinition(node: Node): RecognisedChange | undefined {
  if (findTemporary(node) !== undefined) return undefined;
  if ('SelectStmt' in node) return node.SelectStmt.intoClause && mutating('SELECT INTO');
  if ('GrantStmt' in node) return mutating(node.GrantStmt.is_grant ? 'GRANT' : 'REVOKE');
  if ('GrantRoleStmt' in node) return mutating(node.GrantRoleStmt.is_grant ? 'GRANT' : 'REVOKE');
  const [type = ''] = Object.keys(node);
  const word = definitions.find(([types]) => types.test(type))?.[1];
  return word === undefined ? undefined : mutating(word);
}

function findWrite(node: Node): RecognisedChange | undefined {
  const [command] = listEntries(node).flatMap(([key]) => writes[key] ?? []);
  return command === undefined ? undefined : mutating(command);
}

/** Returns the name of the temporary table, view or sequence that a statement creates. */
export function findTemporary(node: Node): string | undefined {
  const created = findCreated(node);
  const isTemporary = created?.relpersistence === 't' || created?.schemaname === 'pg_temp';
  return isTemporary ? created?.relname : undefined;
}

export function findCreated(node: Node) {
  if ('CreateStmt' in node) return node.CreateStmt.relation;
  if ('CreateTableAsStmt' in node) return node.CreateTableAsStmt.into?.rel;
  if ('SelectStmt' in node) return node.SelectStmt.intoClause?.rel;
  if ('ViewStmt' in node) return node.ViewStmt.view;
  return 'CreateSeqStmt' in node ? node.CreateSeqStmt.sequence : undefined;
}
