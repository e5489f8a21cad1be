// Finds a setting or a temporary table that is meant for a later step. It would be gone by then, with its connection.
import type { Node } from 'libpg-query';
import type { Step } from '../../../model/runbook.ts';
import { listCalls, listExecuted, listRelations } from '../../sql/effects.ts';
import { findNodes } from '../../sql/parser.ts';
import {
  listStatements,
  type PsqlCommand,
  readSqlScript,
  type SqlStatement,
} from '../../sql/script.ts';
import { findCreated, findTemporary } from '../changes/postgresql.ts';
import { type Finding, quoteStart } from './finding.ts';

export function* findLostState(step: Step, later: readonly Step[]): Iterable<Finding> {
  const next = later.filter(({ client }) => client === step.client);
  if (next.length === 0) return;
  yield* findUnusedSettings(step);
  for (const statement of listStatements(readSqlScript(step.code))) {
    for (const name of listExecuted(statement).nodes.flatMap((node) => findTemporary(node) ?? [])) {
      const user = next.find((other) => usesWithoutCreating(other, name));
      if (user === undefined) continue;
      yield {
        code: 'check/sql-across-steps',
        at: quoteStart(statement).at,
        message: `Unexpected temporary \`${name}\` that the step \`${user.id}\` uses, expected both in one step: each has its own connection`,
        hint: 'join the steps, or create an ordinary table and drop it afterward',
      };
    }
  }
}

function* findUnusedSettings({ code }: Step): Iterable<Finding> {
  const { parts } = readSqlScript(code);
  const lastUse = parts.findLastIndex(mayUseSettings);
  // A step may put back what it has set for its own statements.
  const used = parts.slice(0, Math.max(lastUse, 0)).flatMap(listSettings);
  for (const part of parts.slice(lastUse + 1)) {
    const name = listSettings(part).find((each) => !used.includes(each));
    if (name === undefined || part.kind === 'command') continue;
    yield {
      code: 'check/sql-across-steps',
      at: quoteStart(part).at,
      message: `Unexpected setting of \`${name}\` that its step does not use: the next step has another connection`,
      hint: 'move it to the top of each step that needs it',
    };
  }
}

function listSettings(part: SqlStatement | PsqlCommand): readonly string[] {
  if (part.kind === 'command' || part.node === undefined) return [];
  const { node } = part;
  if ('VariableSetStmt' in node) {
    const { kind, name = '' } = node.VariableSetStmt;
    return kind === 'VAR_SET_VALUE' || kind === 'VAR_SET_MULTI' ? [name.toLowerCase()] : [];
  }
  if (!isOnlySetConfig(node)) return [];
  return findNodes(node, 'FuncCall').flatMap(({ args = [] }) =>
    findNodes(args[0], 'A_Const').flatMap(({ sval }) => sval?.sval ?? []),
  );
}

function isOnlySetConfig(node: Node): boolean {
  const calls = listCalls(node);
  const isBareQuery = 'SelectStmt' in node && node.SelectStmt.fromClause === undefined;
  return isBareQuery && calls.length > 0 && calls.every((name) => name === 'set_config');
}

function mayUseSettings(part: SqlStatement | PsqlCommand): boolean {
  // Commands such as `\dt` and `\i` send statements.
  if (part.kind === 'command') return /^(?:d|l|s[fv]|z|i(?!f))/.test(part.name);
  const { node } = part;
  if (node === undefined) return true;
  return !('VariableSetStmt' in node || 'VariableShowStmt' in node || isOnlySetConfig(node));
}

function usesWithoutCreating({ code }: Step, name: string): boolean {
  const nodes = listStatements(readSqlScript(code)).flatMap((each) => listExecuted(each).nodes);
  const defined = [
    ...nodes.map((node) => findCreated(node)?.relname),
    ...findNodes(nodes, 'CommonTableExpr').map(({ ctename }) => ctename),
  ];
  if (defined.includes(name)) return false;
  const dropped = findNodes(nodes, 'DropStmt').flatMap(({ objects }) => findNodes(objects, 'List'));
  return (
    listRelations(nodes).some(
      ({ relname, schemaname = 'pg_temp' }) => relname === name && schemaname === 'pg_temp',
    ) ||
    dropped.some(
      ({ items }) =>
        findNodes(items, 'String')
          .map(({ sval }) => sval)
          .join('.') === name,
    )
  );
}
