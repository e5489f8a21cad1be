// Chooses the row of a decision. A command that has failed has said nothing about the system, so it can only stop a run.
import type { DecisionRow } from '../model/decision.ts';
import {
  type Asked,
  findError,
  findNoAnswer,
  findUnexplainedCode,
  listUndeclaredCodes,
  type Seen,
} from './command-failure.ts';
import { type Conditions, matchDecision } from './matchers/decision.ts';
import type { MatchResult } from './matchers/match-result.ts';
import type { Variables } from './matchers/placeholder.ts';

/** `noAnswer` says why the row, which stops, may not apply. */
type ChosenRow = MatchResult & { readonly row?: number; readonly noAnswer?: string };

const namesFailure =
  /connect|refus|tim(?:ed? ?out)|deadline|reach|resol|route|denied|not (?:found|known)|no such|fail|error|unhealthy|required|\b(?:ssh|curl|sudo|dial)\b/i;

export function chooseRow(
  decision: Conditions,
  asked: Asked,
  seen: Seen,
  variables: Variables,
): ChosenRow {
  const silence = findNoAnswer(asked, seen);
  if (silence !== undefined)
    return chooseStop(decision, seen, variables, `The command gave no answer (${silence})`, true);
  const fail = (evidence: string) =>
    chooseStop(decision, seen, variables, `The command failed (${evidence})`, false);
  const error = findError(asked, seen);
  if (error !== undefined) return fail(error);
  const matched = matchDecision(decision, seen, variables);
  const stops = decision.rows[matched.row ?? -1]?.action === 'stop';
  if (stops || listUndeclaredCodes(asked, seen).length === 0) return matched;
  // A command that answers with its exit code prints that answer on standard output.
  const answer = matchDecision(decision, { ...seen, stderr: new Uint8Array() }, variables);
  const isRecognized = decision.rows[answer.row ?? -1]?.when.kind === 'lines';
  const unexplained = isRecognized ? undefined : findUnexplainedCode(asked, seen);
  return unexplained === undefined ? answer : fail(unexplained);
}

/** Returns a row that stops. The row `no answer` need not stop if the command has really given none. */
function chooseStop(
  decision: Conditions,
  seen: Seen,
  variables: Variables,
  problem: string,
  isSilent: boolean,
): ChosenRow {
  const rows = decision.rows.map((row) =>
    row.action === 'stop' ? row : { ...row, when: { kind: 'same' } as const },
  );
  const matched = matchDecision({ ...decision, rows }, seen, variables);
  const when = rows[matched.row ?? -1]?.when;
  const named = decision.rows.findIndex(
    ({ when, action }) => when.kind === 'no-answer' && (isSilent || action === 'stop'),
  );
  const isFirst = named < 0 || (matched.row ?? 0) < named;
  if (when?.kind === 'lines' && (!isSilent || (isFirst && isAboutFailure(when)))) return matched;
  if (named >= 0 && (isSilent || when === undefined)) return { captured: [], row: named };
  if (when !== undefined) return { ...matched, noAnswer: problem };
  const advice = isSilent
    ? 'the table has no row `no answer`'
    : `no row that stops matches. If this is an answer, declare it with ${suggestExit(seen)}`;
  // The advice is for the page's writer.
  const message = seen.isPasted ? problem : `${problem}, and ${advice}`;
  return { mismatches: [{ expectation: 'decision', span: decision.span, message, diff: [] }] };
}

function isAboutFailure({ lines }: Extract<DecisionRow['when'], { kind: 'lines' }>): boolean {
  return lines.some(({ pieces }) =>
    pieces.some((piece) => typeof piece === 'string' && namesFailure.test(piece)),
  );
}

function suggestExit(seen: Seen): string {
  const codes = listUndeclaredCodes({ code: '', expectedCode: 0 }, seen);
  return `\`exit=${[0, ...(codes.length > 0 ? codes : [1])].join(',')}\``;
}
