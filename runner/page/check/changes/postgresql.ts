// Recognizes the changes of an SQL step in the trees of PostgreSQL's parser.
import type { Node } from 'libpg-query';
import type { RecognisedChange } from '../../../model/runbook.ts';
import { listCalls, listExecuted } from '../../sql/effects.ts';
import { changingFunction } from '../../sql/outside-effects.ts';
import { listEntries } from '../../sql/parser.ts';
import type { SqlStatement } from '../../sql/script.ts';
import { destructive, gravest, mutating } from './change.ts';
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
  const called = listCalls(nodes).find((name) => changingFunction.test(name));
  return gravest([
    ...nodes.map(
      (node) =>
        findDestruction(node) ?? findUtility(node) ?? findDefinition(node) ?? findWrite(node),
    ),
    ...texts.map(statementChange),
    called === undefined ? undefined : mutating(called),
  ]);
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
  return node.CopyStmt.is_from || node.CopyStmt.is_program ? mutating('COPY') : undefined;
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
