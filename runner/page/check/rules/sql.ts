// Finds what would defeat the guarantees of an SQL step: its values, its server and its transaction.
import { allSteps, includeUndos } from '../../../model/outline.ts';
import type { Step } from '../../../model/runbook.ts';
import {
  controlsTransaction,
  hideComments,
  listSqlVariables,
  listStatements,
} from '../../../model/sql-text.ts';
import { namesSetBy } from '../../../model/step-variables.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

type Finding = Omit<Violation, 'span'> & { readonly start: number; readonly end: number };

export function* sql({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const known = new Set([
    ...(runbook.runbook?.parameters ?? []).map(({ name }) => name),
    ...includeUndos(allSteps(runbook)).flatMap(namesSetBy),
  ]);
  for (const { step } of traces) {
    if (step.language !== 'sql' || step.isByHand) continue;
    for (const { start, end, ...finding } of [...findValues(step, known), ...findEscapes(step)])
      yield { ...finding, span: codeSpan(lines, step, { start, end }) };
  }
}

/** Matches `$SLOT`, `${SLOT}` and `':SLOT'`, which psql sends as they are. */
const unreplaced = /(?<![\w$])\$\{?([A-Z]\w*)\b\}?(?!\$)|':([A-Z]\w*)'/g;

function* findValues({ code }: Step, known: ReadonlySet<string>): Iterable<Finding> {
  const describe = (name: string, start: number, end: number, reason: string): Finding => ({
    code: 'check/sql-value',
    start,
    end,
    message: `Unexpected \`${code.slice(start, end)}\` in SQL, expected \`:'${name}'\`: ${reason}`,
    hint: `for the name of a table or a column, write \`:"${name}"\``,
  });
  for (const { name, isBare, start, end } of listSqlVariables(code))
    if (isBare && known.has(name)) yield describe(name, start, end, 'its value would be executed');
  for (const { 0: text, 1: shell, 2: quoted, index } of hideComments(code).matchAll(unreplaced)) {
    const name = shell ?? quoted ?? '';
    if (known.has(name)) yield describe(name, index, index + text.length, 'nothing replaces it');
  }
}

const escapes = [
  {
    form: /^\\(?:c|connect)\b/,
    reason: 'the new session would have neither the transaction nor the time limit',
    hint: 'write a step for each server, and name its client with `client=`',
  },
  {
    form: /^\\(?:un)?set\s+(?:ON_ERROR_STOP|ON_ERROR_ROLLBACK|AUTOCOMMIT)\b/,
    reason: 'the runner sets that, so that every error fails the step',
    hint: 'remove the line',
  },
  {
    form: /^\\!/,
    reason: 'psql ignores the failure of that command',
    hint: 'write a `bash` step for it',
  },
];

const leavesReadOnly = {
  form: controlsTransaction,
  reason: 'a read-only step already runs in a transaction, and must stay in it',
  hint: 'remove the statement',
};

function* findEscapes({ code, risk }: Step): Iterable<Finding> {
  const forbidden = risk === 'read-only' ? [...escapes, leavesReadOnly] : escapes;
  for (const { text, start } of listStatements(code)) {
    for (const { form, reason, hint } of forbidden) {
      const [found] = form.exec(text) ?? [];
      if (found === undefined) continue;
      const message = `Unexpected \`${found}\` in an SQL step: ${reason}`;
      yield { code: 'check/sql-session', start, end: start + found.length, message, hint };
    }
  }
}
