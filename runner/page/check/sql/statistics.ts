// Finds a second look at statistics in one transaction, during which PostgreSQL keeps showing the first figures.
import type { Step } from '../../../model/runbook.ts';
import { listCalls, listExecuted, listRelations } from '../../sql/effects.ts';
import { changingFunction } from '../../sql/outside-effects.ts';
import { findNodes } from '../../sql/parser.ts';
import { listStatements, readSqlScript, type SqlStatement } from '../../sql/script.ts';
import { followTransactions, readControl } from '../../sql/transactions.ts';
import type { Finding } from './finding.ts';

/** Matches the views and functions that stand still, such as `pg_stat_activity` and `pg_stat_get_numscans`. */
const statistics = /^pg_stat(?:io)?_(?!statements|xact_|file$|get_xact_|reset|clear_|force_)/;

export function* findFrozenStatistics(step: Step): Iterable<Finding> {
  for (const statements of listTransactions(step)) {
    const again = listSecondReads(statements).find(({ name }) => !isUncached(step.code, name));
    if (again === undefined) continue;
    const { name, statement } = again;
    const start = statement.start + Math.max(statement.text.toLowerCase().indexOf(name), 0);
    yield {
      code: 'check/sql-frozen-statistics',
      at: { start, end: start + name.length },
      message: `Unexpected second read of statistics in one transaction: \`${name}\` may still show the figures of the first`,
      hint: 'put `SELECT pg_stat_clear_snapshot();` before it, or write another step',
    };
  }
}

function listTransactions({ code, sql }: Step): readonly (readonly SqlStatement[])[] {
  const script = readSqlScript(code);
  const alone = sql?.isOneTransaction === false ? followTransactions(script).outside : [];
  const transactions: SqlStatement[][] = [[]];
  for (const statement of listStatements(script)) {
    if (alone.includes(statement) || readControl(statement) !== undefined) transactions.push([]);
    transactions.at(-1)?.push(statement);
    // `\watch` repeats its statement.
    if (statement.sentBy === 'watch' && !alone.includes(statement))
      transactions.at(-1)?.push(statement);
  }
  return transactions;
}

/** A step that has waited or acted since its first read expects news from any view, and otherwise from the same one. */
function listSecondReads(statements: readonly SqlStatement[]) {
  const reads: { name: string; statement: SqlStatement }[] = [];
  let seen: string[] = [];
  let expectsNews = false;
  for (const statement of statements) {
    for (const node of listExecuted(statement).nodes) {
      const calls = listCalls(node);
      if (calls.includes('pg_stat_clear_snapshot')) seen = [];
      const relations = listRelations(node).map(({ relname = '' }) => relname);
      const names = [...relations, ...calls].filter((name) => statistics.test(name));
      const again = names.filter((name) => seen.includes(name) || (expectsNews && seen.length > 0));
      reads.push(...again.map((name) => ({ name, statement })));
      seen.push(...names);
      expectsNews = seen.length > 0 && (expectsNews || calls.some(waitsOrActs));
    }
  }
  return reads;
}

function waitsOrActs(name: string): boolean {
  return name.startsWith('pg_sleep') || changingFunction.test(name);
}

/** `stats_fetch_consistency` can turn the cache off for counters, but not for the list of sessions. */
function isUncached(code: string, name: string): boolean {
  const nodes = listStatements(readSqlScript(code)).map(({ node }) => node);
  const isOff = findNodes(nodes, 'VariableSetStmt').some(
    (setting) =>
      setting.name === 'stats_fetch_consistency' &&
      findNodes(setting.args, 'A_Const')[0]?.sval?.sval === 'none',
  );
  return isOff && name !== 'pg_stat_activity';
}
