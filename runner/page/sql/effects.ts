// Says what a statement executes, also in the body of `DO`: its nodes, the functions that it calls, and the tables that it names.
import type { Node, RangeVar } from 'libpg-query';
import { findNodes, listEntries, parsePlpgsql, parseSql } from './parser.ts';
import type { SqlStatement } from './script.ts';

export interface Executed {
  readonly nodes: readonly Node[];
  /** Texts that it may execute without the parser's knowing them, such as the pattern of `format()` before `\gexec`. */
  readonly texts: readonly string[];
  /** The body of its `DO` ends a transaction. */
  readonly commits: boolean;
}

interface Expression {
  readonly query: string;
  /** 0 is a statement, 2 an expression, and a higher one an assignment. */
  readonly parseMode?: number;
}

export function listExecuted({ node, text, sentBy }: SqlStatement): Executed {
  if (node === undefined) return { nodes: [], texts: [text], commits: false };
  if ('DoStmt' in node) return readBody(text);
  const isPlanOnly = 'ExplainStmt' in node && !readOption(node.ExplainStmt.options, 'analyze');
  if (isPlanOnly || sentBy === 'gdesc') return { nodes: [], texts: [], commits: false };
  return { nodes: [node], texts: sentBy === 'gexec' ? listStrings(node) : [], commits: false };
}

function readBody(text: string): Executed {
  const body = parsePlpgsql(text);
  if (body === undefined) return { nodes: [], texts: [text], commits: false };
  const entries = listEntries(body);
  const dynamic = entries.filter(([key]) => key === 'PLpgSQL_stmt_dynexecute');
  // What stands in `LOOP` or `WHILE` runs again.
  const loops = entries.filter(([key]) => /^PLpgSQL_stmt_(?:loop|while)$/.test(key));
  return {
    nodes: [...parseExpressions(body), ...parseExpressions(loops)],
    texts: listStrings(parseExpressions(dynamic)),
    commits: entries.some(([key]) => /^PLpgSQL_stmt_(?:commit|rollback)$/.test(key)),
  };
}

function parseExpressions(tree: unknown): readonly Node[] {
  return listEntries(tree).flatMap(([, value]) => {
    if (!isExpression(value)) return [];
    const { query, parseMode = 0 } = value;
    const parsed = parseSql(parseMode === 0 ? query : `SELECT ${query.replace(':=', ' =')}`);
    return typeof parsed === 'string' ? [] : parsed;
  });
}

/** Recognizes an expression by its text, because the tree does not name that type. */
function isExpression(value: unknown): value is Expression {
  return (
    typeof value === 'object' &&
    value !== null &&
    'query' in value &&
    typeof value.query === 'string'
  );
}

function listStrings(tree: unknown): readonly string[] {
  return findNodes(tree, 'A_Const').flatMap(({ sval }) => sval?.sval ?? []);
}

/** Returns their names, with a schema only if that is not `pg_catalog`. */
export function listCalls(tree: unknown): readonly string[] {
  return findNodes(tree, 'FuncCall').map(({ funcname }) =>
    findNodes(funcname, 'String')
      .map(({ sval }) => sval)
      .join('.')
      .replace(/^pg_catalog\./, ''),
  );
}

export function listRelations(tree: unknown): readonly RangeVar[] {
  // Where only a relation can stand, the tree does not name the node's type.
  return listEntries(tree).flatMap(([, value]) =>
    typeof value === 'object' && value !== null && 'relname' in value ? [value as RangeVar] : [],
  );
}

/** Returns whether an option such as `(ANALYZE)` or `WITH (refresh = false)` is on, if it is given. */
export function readOption(
  options: readonly Node[] | undefined,
  name: string,
): boolean | undefined {
  const option = findNodes(options, 'DefElem').findLast(({ defname }) => defname === name);
  if (option === undefined) return undefined;
  const { arg } = option;
  if (arg === undefined) return true;
  if ('Integer' in arg) return Boolean(arg.Integer.ival);
  if ('Boolean' in arg) return arg.Boolean.boolval === true;
  return !findNodes(arg, 'String').some(({ sval = '' }) => /^(?:false|off)$/i.test(sval));
}
