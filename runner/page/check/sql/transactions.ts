// Finds SQL steps whose transactions do not do what they seem to.
import type { Step } from '../../../model/runbook.ts';
import { listCalls, listExecuted } from '../../sql/effects.ts';
import { listStatements, readSqlScript, type SqlStatement } from '../../sql/script.ts';
import { followTransactions, readControl, refusesTransaction } from '../../sql/transactions.ts';
import { harmlessFunction } from '../changes/plain-query.ts';
import { findSqlChange } from '../changes/postgresql.ts';
import { type Finding, quoteStart } from './finding.ts';

export function* findUnbalanced({ code, background }: Step): Iterable<Finding> {
  const { leftOpen, outside } = followTransactions(readSqlScript(code));
  // A step in the background may hold a transaction open until the page ends.
  if (leftOpen !== undefined && background === undefined) {
    const { text, at } = quoteStart(leftOpen);
    yield {
      code: 'check/sql-across-steps',
      at,
      message: `Unexpected \`${text}\` without an end, expected \`COMMIT\` or \`ROLLBACK\` in the same step: its connection ends with it`,
      hint: 'put the whole transaction into one step',
    };
  }
  for (const statement of outside) {
    const control = readControl(statement);
    if (control === undefined || control === 'begin') continue;
    const { text, at } = quoteStart(statement);
    yield {
      code: 'check/sql-across-steps',
      at,
      message: `Unexpected \`${text}\` without \`BEGIN\`, expected both in the same step: each step has its own connection`,
      hint: 'put the whole transaction into one step, or remove the statement: a step is one transaction anyway',
    };
  }
}

/** Says so if a step has lost its transaction without asking for that, and an error could leave a part of it behind. */
export function* findPartialChange({ code, sql, transaction }: Step): Iterable<Finding> {
  if (sql?.isOneTransaction !== false || transaction === 'none') return;
  const script = readSqlScript(code);
  const statements = listStatements(script);
  const cause =
    statements.find(refusesTransaction) ?? statements.find((each) => readControl(each) === 'begin');
  const { outside } = followTransactions(script);
  const change = outside.find((each) => each !== cause && mayChange(each));
  const local = outside.find(isLocalSetting);
  if (cause === undefined) return;
  const reason = `\`${quoteStart(cause).text}\` leaves this step without a transaction around it`;
  if (change !== undefined) {
    const { text, at } = quoteStart(change);
    yield {
      code: 'check/sql-partial-change',
      at,
      message: `Unexpected \`${text}\`, which an error would leave behind: ${reason}`,
      hint: 'give it a step of its own, or accept that with `transaction=none`',
    };
  }
  if (local !== undefined) {
    const { text, at } = quoteStart(local);
    const message = `Unexpected \`${text}\`, which has no effect: ${reason}`;
    yield { code: 'check/sql-partial-change', at, message, hint: 'write `SET` without `LOCAL`' };
  }
}

/** Nobody minds if these stay: they tidy up, wait, or apply what the step has already changed. */
const upkeep = /^(?:VacuumStmt|ReindexStmt|ClusterStmt|pg_reload_conf|pg_sleep|set_config)$/;

function mayChange(statement: SqlStatement): boolean {
  if (upkeep.test(Object.keys(statement.node ?? {}).join())) return false;
  const { nodes, texts } = listExecuted(statement);
  const change = findSqlChange(statement);
  return (
    texts.length > 0 ||
    (change !== undefined && !upkeep.test(change.command)) ||
    listCalls(nodes).some((name) => !harmlessFunction.test(name) && !upkeep.test(name))
  );
}

function isLocalSetting({ node }: SqlStatement): boolean {
  return node !== undefined && 'VariableSetStmt' in node && node.VariableSetStmt.is_local === true;
}
