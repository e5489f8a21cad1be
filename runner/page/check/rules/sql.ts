// Finds what would defeat the guarantees of an SQL step: its values, its server and its transaction.
import { allSteps, includeUndos } from '../../../model/outline.ts';
import type { Step } from '../../../model/runbook.ts';
import { namesSetBy } from '../../../model/step-variables.ts';
import { expandStep, findUnreadFile, locateInStep } from '../../sql/included-files.ts';
import { findProgram } from '../../sql/outside-effects.ts';
import { listStatements, readSqlScript, type SqlStatement } from '../../sql/script.ts';
import { followTransactions, readControl } from '../../sql/transactions.ts';
import { resultVariables } from '../../sql/variables.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { findLostState } from '../sql/across-steps.ts';
import { type Finding, quoteStart } from '../sql/finding.ts';
import { findFrozenStatistics } from '../sql/statistics.ts';
import { findPartialChange, findUnbalanced } from '../sql/transactions.ts';

export function* sql({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const known = new Set([
    ...(runbook.runbook?.parameters ?? []).map(({ name }) => name),
    ...includeUndos(allSteps(runbook)).flatMap(namesSetBy),
  ]);
  const steps = traces.flatMap(({ step }) =>
    step.language === 'sql' && !step.isByHand ? step : [],
  );
  const expanded = steps.map(expandStep);
  yield* steps.flatMap((step) => findUnreadInReadOnly(step, lines));
  for (const [index, step] of expanded.entries()) {
    const written = steps[index] ?? step;
    const findings = [
      ...findUnclosed(step),
      ...findValues(step, known),
      ...findEscapes(step),
      ...(step.risk === 'read-only' ? findWritable(step) : findUnbalanced(step)),
      ...(step.risk === 'read-only' ? [...findPrograms(step), ...findLocks(step)] : []),
      ...findPartialChange(step),
      ...findLostState(step, expanded.slice(index + 1)),
      ...findFrozenStatistics(step),
    ];
    for (const { at, ...finding } of findings)
      yield { ...finding, span: codeSpan(lines, written, locateInStep(step.sql?.included, at)) };
  }
}

function findUnreadInReadOnly(step: Step, lines: CheckedPage['lines']): readonly Violation[] {
  const unread = step.risk === 'read-only' ? findUnreadFile(step) : undefined;
  if (unread === undefined) return [];
  return [
    {
      code: 'check/read-only-change',
      span: codeSpan(lines, step, unread.at),
      message: `Unexpected \`${unread.text}\` in a read-only step: the file cannot be read here, so nobody knows what it does`,
      hint: 'name a file of at most 1 MiB by a plain path, put its text into the step, or write `risk=unknown`',
    },
  ];
}

/** psql would take what the runner sends after the step for a part of it. */
function* findUnclosed({ code }: Step): Iterable<Finding> {
  const script = readSqlScript(code);
  const { openCondition } = followTransactions(script);
  const at = script.unclosed ?? (openCondition && { ...openCondition, expected: '\\endif' });
  if (at === undefined) return;
  const message = `Unexpected end of the SQL step, expected \`${at.expected}\``;
  yield { code: 'check/sql-unclosed', at, message };
}

/** Matches `$SLOT`, `${SLOT}` and `':SLOT'`, which psql sends as they are. */
const unreplaced = /(?<![\w$])\$\{?([A-Z]\w*)\b\}?(?!\$)|':([A-Z]\w*)'/g;

function* findValues({ code }: Step, known: ReadonlySet<string>): Iterable<Finding> {
  const { variables, uncommented } = readSqlScript(code);
  const describe = (name: string, at: Finding['at'], reason: string): Finding => ({
    code: 'check/sql-value',
    at,
    message: `Unexpected \`${code.slice(at.start, at.end)}\` in SQL, expected \`:'${name}'\`: ${reason}`,
    hint: `for the name of a table or a column, write \`:"${name}"\``,
  });
  for (const at of variables.filter(({ name }) => known.has(name))) {
    if (resultVariables.has(at.name)) {
      const message = `Unexpected value \`${at.name}\` in SQL, expected another name: psql overwrites this variable`;
      yield { code: 'check/sql-value', at, message };
    } else if (at.isBare) yield describe(at.name, at, 'its value would be executed');
  }
  for (const { 0: text, 1: shell, 2: quoted, index } of uncommented.matchAll(unreplaced)) {
    const name = shell ?? quoted ?? '';
    const at = { start: index, end: index + text.length };
    if (known.has(name)) yield describe(name, at, 'nothing replaces it');
  }
}

const escapes = [
  {
    form: /^\\(?:c|connect)\b/,
    reason: 'the new session would have neither the transaction nor the time limit',
    hint: 'write a step for each server, and name its client with `client=`',
  },
  {
    // Many files turn `ON_ERROR_STOP` on, as the runner does.
    form: /^\\(?!set\s+ON_ERROR_STOP\s+(?:on|1|true)$)(?:un)?set\s+(?:ON_ERROR_STOP|ON_ERROR_ROLLBACK|AUTOCOMMIT)\b/,
    reason: 'the runner sets that, so that every error fails the step',
    hint: 'remove the line',
  },
  {
    form: /^\\!/,
    reason: 'psql ignores the failure of that command',
    hint: 'write a `bash` step for it',
  },
];

function* findEscapes({ code }: Step): Iterable<Finding> {
  for (const { kind, start, end } of readSqlScript(code).parts) {
    for (const { form, reason, hint } of kind === 'command' ? escapes : []) {
      const [found] = form.exec(code.slice(start, end)) ?? [];
      if (found === undefined) continue;
      const message = `Unexpected \`${found}\` in an SQL step: ${reason}`;
      yield { code: 'check/sql-session', at: { start, end: start + found.length }, message, hint };
    }
  }
}

function* findWritable({ code }: Step): Iterable<Finding> {
  for (const statement of listStatements(readSqlScript(code))) {
    if (readControl(statement) === undefined && !setsMode(statement)) continue;
    const { text, at } = quoteStart(statement);
    const message = `Unexpected \`${text}\` in an SQL step: a read-only step already runs in a transaction, and must stay in it`;
    yield { code: 'check/sql-session', at, message, hint: 'remove the statement' };
  }
}

/** `findEscapes` refuses `\!` in any step. */
function* findPrograms({ code }: Step): Iterable<Finding> {
  for (const part of readSqlScript(code).parts) {
    const command = part.kind === 'command' && part.name !== '!' ? findProgram(part) : undefined;
    if (command === undefined) continue;
    yield {
      code: 'check/read-only-change',
      at: { start: part.start, end: part.end },
      message: `Unexpected shell command behind \`${command}\` in a read-only step: no transaction limits what it does`,
      hint: 'write a `bash` step for it',
    };
  }
}

/** The parser's number for `ACCESS SHARE`, which is the lock that any query takes. */
const accessShare = 1;

function* findLocks({ code }: Step): Iterable<Finding> {
  for (const statement of listStatements(readSqlScript(code))) {
    const { node } = statement;
    if (node === undefined || !('LockStmt' in node) || node.LockStmt.mode === accessShare) continue;
    yield {
      code: 'check/read-only-change',
      at: quoteStart(statement).at,
      message:
        'Unexpected `LOCK` in a read-only step, expected `risk=mutating`: it makes other clients wait',
    };
  }
}

function setsMode({ node }: SqlStatement): boolean {
  if (node === undefined || !('VariableSetStmt' in node)) return false;
  const { name, kind } = node.VariableSetStmt;
  return name === 'TRANSACTION' || (name === 'transaction_read_only' && kind !== 'VAR_SET_VALUE');
}
