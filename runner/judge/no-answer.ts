// Tells a command that has answered from one that could not connect, timed out or was not found.
import type { DecisionRow } from '../model/decision.ts';
import type { Observation } from '../model/observation.ts';
import { type Conditions, matchDecision } from './matchers/decision.ts';
import type { MatchResult } from './matchers/match-result.ts';
import type { Variables } from './matchers/placeholder.ts';
import { cutQuote } from './matchers/row-line.ts';
import { renderLines } from './matchers/shown-lines.ts';
import { decode, quoteValue } from './printable.ts';

/** Pasted output has only the streams. */
type Seen = Pick<Observation, 'stdout' | 'stderr'> &
  Partial<Pick<Observation, 'ending' | 'failed' | 'missing' | 'pipeCodes'>>;

const complaint =
  /connection (?:refused|timed out|reset|closed|to .* (?:refused|failed))|(?:could ?n[o']t|can(?:no|')t|unable to|failed to) (?:connect|resolve|reach)|no route to host|(?:network|host) is unreachable|name or service not known|name resolution|no such host|(?:i\/o|handshake) timeout|deadline exceeded|timed out|\bE(?:CONNREFUSED|HOSTUNREACH|TIMEDOUT|NOTFOUND)\b|permission denied \(publickey|host key verification failed|sudo: a (?:password|terminal) is required|: command not found$|sh: \d+: \S+: not found$/i;
/** On standard output, such words may be quoted from a log. Only a client's own form counts there. */
const ownComplaint =
  /^(?:ssh: (?:connect to host|Could not resolve)|curl: \((?:[567]|28|35|5[256])\)|The connection to the server .* was refused|Unable to connect to the server|Could not connect to Redis|psql: error: (?:connection|could not)|ERROR 200[235] |-?(?:bash|zsh): .*command not found|\S+@\S+: Permission denied \(publickey|Host key verification failed|sudo: a (?:password|terminal) is required|kex_exchange_identification:)/;
const namesFailure =
  /connect|refus|tim(?:ed? ?out)|deadline|reach|resol|route|denied|not (?:found|known)|no such|fail|error|unhealthy|required|\b(?:ssh|curl|sudo|dial)\b/i;
/** What curl returns if it cannot resolve, connect or receive. */
const curlCodes = new Set([5, 6, 7, 28, 35, 52, 55, 56]);

/**
 * The row to follow. Without an answer, that is only one which names this case, or one which stops; `noAnswer` is set
 * for the latter. `expectedCode`: an exit code that the page has declared an answer.
 */
export function chooseRow(
  decision: Conditions,
  { code, expectedCode }: { readonly code: string; readonly expectedCode?: unknown },
  seen: Seen,
  variables: Variables,
): MatchResult & { readonly row?: number; readonly noAnswer?: string } {
  const matched = matchDecision(decision, seen, variables);
  const exitCode = seen.ending && 'exitCode' in seen.ending ? seen.ending.exitCode : undefined;
  const evidence =
    exitCode && exitCode === expectedCode ? undefined : findEvidence(code, seen, exitCode);
  if (evidence === undefined) return matched;
  const row = decision.rows[matched.row ?? -1];
  const named = decision.rows.findIndex(({ when }) => when.kind === 'no-answer');
  const isFirst = named < 0 || (matched.row ?? 0) < named;
  if (row && isFirst && isAboutOutput({ ...decision, rows: [row] }, row.when, seen, variables))
    return matched;
  if (named >= 0) return { captured: [], row: named };
  // The step fails by its exit code.
  if (exitCode === 126 || exitCode === 127) return matched;
  const noAnswer = `The command gave no answer (${evidence})`;
  if (row?.action === 'stop') return { ...matched, noAnswer };
  const message = `${noAnswer}, and the table has no row \`no answer\``;
  return { mismatches: [{ expectation: 'decision', span: decision.span, message, diff: [] }] };
}

/** For pasted output of a step that is only judged by its exit code. */
export function listComplaints(text: string): readonly string[] {
  const line = renderLines(text).find((each) => ownComplaint.test(each));
  return line === undefined ? [] : [`The command gave no answer (${quoteValue(line, 120)})`];
}

/** A complaint that a tool only quotes is not its own. */
function readLines(bytes: Uint8Array): readonly string[] {
  return renderLines(decode(bytes)).map(cutQuote);
}

function findEvidence(
  code: string,
  seen: Seen,
  exitCode: number | null | undefined,
): string | undefined {
  const { failed = [], pipeCodes = [], missing } = seen;
  const output = readLines(seen.stdout);
  const codes = [
    exitCode ?? 0,
    missing?.exitCode ?? 0,
    ...failed.map((each) => each.exitCode),
    ...pipeCodes,
  ];
  const said = readLines(seen.stderr).find((line) => complaint.test(line));
  const quoted = output.length <= 3 ? output.find((line) => ownComplaint.test(line)) : undefined;
  // A client may complain about one server, and then get its answer from another.
  const line = quoted ?? (codes.some(Boolean) || output.length === 0 ? said : undefined);
  if (line !== undefined) return quoteValue(line, 120);
  const silent = codes.find(
    (each) => [124, 126, 127, 255].includes(each) || (curlCodes.has(each) && /\bcurl\b/.test(code)),
  );
  return silent === undefined ? undefined : `exit code ${silent}`;
}

/** Whether the row names the failure, or matches something other than the complaint and a count of no lines. */
function isAboutOutput(
  alone: Conditions,
  when: DecisionRow['when'],
  seen: Seen,
  variables: Variables,
): boolean {
  if (when.kind !== 'lines') return false;
  const words = when.lines.flatMap(({ pieces }) =>
    pieces.filter((piece) => typeof piece === 'string'),
  );
  if (words.some((text) => namesFailure.test(text))) return true;
  const lines = [
    ...readLines(seen.stdout).filter((line) => !ownComplaint.test(line)),
    ...readLines(seen.stderr).filter((line) => !complaint.test(line)),
  ];
  if (lines.length === 1 && /^\D*0\D*$/.test(lines[0] ?? '')) return false;
  const rest = { stdout: new TextEncoder().encode(lines.join('\n')), stderr: new Uint8Array() };
  return matchDecision(alone, rest, variables).row !== undefined;
}
