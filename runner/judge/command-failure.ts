// Tells a command that has answered from one that has failed, by its exit codes and by what it has printed.
import { type ExpectedExit, listExitCodes } from '../model/exit-code.ts';
import type { Observation } from '../model/observation.ts';
import type { ShellFacts } from '../model/shell-facts.ts';
import { cutQuote } from './matchers/row-line.ts';
import { renderLines } from './matchers/shown-lines.ts';
import { usesPsql } from './notices.ts';
import { decode, quoteValue } from './printable.ts';

export interface Asked {
  /** The step's commands. */
  readonly code: string;
  readonly language?: string;
  readonly shell?: ShellFacts | undefined;
  readonly expectedCode: ExpectedExit;
  readonly mergesStderr?: boolean | undefined;
}

export type Seen = Pick<Observation, 'stdout' | 'stderr'> &
  Partial<Pick<Observation, 'ending' | 'failed' | 'pipeCodes' | 'isPasted'>>;

const complaint =
  /connection (?:refused|timed out|reset|closed|to .* (?:refused|failed))|(?:could ?n[o']t|can(?:no|')t|unable to|failed to) (?:connect|resolve|reach)|no route to host|(?:network|host) is unreachable|name or service not known|name resolution|no such host|(?:i\/o|handshake) timeout|deadline exceeded|timed out|\bE(?:CONNREFUSED|HOSTUNREACH|TIMEDOUT|NOTFOUND)\b|permission denied \(publickey|host key verification failed|sudo: a (?:password|terminal) is required|: command not found$|sh: \d+: \S+: not found$/i;
/** On standard output, such words may be quoted from a log. Only a client's own form counts there. */
const ownComplaint =
  /^(?:ssh: (?:connect to host|Could not resolve)|curl: \((?:[567]|28|35|5[256])\)|The connection to the server .* was refused|Unable to connect to the server|Could not connect to Redis|psql: error: (?:connection|could not)|ERROR 200[235] |-?(?:bash|zsh): .*command not found|\S+@\S+: Permission denied \(publickey|Host key verification failed|sudo: a (?:password|terminal) is required|kex_exchange_identification:)/;
/** What curl returns if it cannot resolve, connect or receive. */
const curlCodes = new Set([5, 6, 7, 28, 35, 52, 55, 56]);

const errorWords =
  /\b(?:error|fatal|fail(?:ed|ure)?|can(?:no|')t|could not|unable|denied|no such|not found|invalid|traceback)\b/i;
/** The usual form of a message, such as `grep: app.log: Is a directory`, in any language. */
const message = /^\S+: /;
const warning = /^(?:\S+: )?(?:warning|notice|note|info)\b/i;
/** The first line of an error that a program prints on standard output, such as `(error) ERR unknown command`. */
const errorHeading = /^\W*(?:error|err|fatal|traceback|usage)\b[:)]?(?: |$)/i;

/** Returns the exit codes of the last command, and of the rest of its pipeline, that `exit=` does not name. */
export function listUndeclaredCodes({ expectedCode }: Asked, seen: Seen): readonly number[] {
  if (expectedCode === 'failure') return [];
  const declared = listExitCodes(expectedCode);
  return listCodes(seen).filter((code) => !declared.includes(code));
}

/** Returns the sign that the command could not connect, timed out or was not found, if there is one. */
export function findNoAnswer({ code, expectedCode }: Asked, seen: Seen): string | undefined {
  const codes = listCodes(seen);
  const declared = listExitCodes(expectedCode);
  if (codes.length > 0 && codes.every((each) => declared.includes(each))) return undefined;
  // A paste does not show its exit code. If the page declares one for silence, its rows say what that means.
  if (seen.isPasted && declared.some((each) => isSilentCode(each, code))) return undefined;
  const output = readLines(seen.stdout);
  const said = readLines(seen.stderr).find((line) => complaint.test(line));
  const quoted = output.length <= 3 ? output.find((line) => ownComplaint.test(line)) : undefined;
  // A client may complain about one server, and then get its answer from another.
  const line = quoted ?? (codes.length > 0 || output.length === 0 ? said : undefined);
  if (line !== undefined) return quoteValue(line, 120);
  if (seen.failed?.some(({ kind }) => kind === 'not-found')) return 'a missing program';
  const silent = codes.find((each) => isSilentCode(each, code));
  return silent === undefined ? undefined : `exit code ${silent}`;
}

function isSilentCode(exitCode: number, code: string): boolean {
  return (
    [124, 126, 127, 255].includes(exitCode) || (curlCodes.has(exitCode) && /\bcurl\b/.test(code))
  );
}

/** Returns the sign of any other failure: an exit code that is not declared, with an error or without any output. */
export function findError(asked: Asked, seen: Seen): string | undefined {
  if (seen.isPasted) return findPastedSqlError(asked, seen) ?? findPastedError(asked, seen);
  const codes = listUndeclaredCodes(asked, seen);
  if (codes.length === 0) return undefined;
  const [output, errors] = [readLines(seen.stdout), readLines(seen.stderr)];
  const isMerged = asked.mergesStderr === true || /2>&1|\|&/.test(asked.code);
  const isAnswer = codes.every((code) => asked.shell?.answeringCodes?.includes(code));
  const line = [...errors, ...(isMerged && !isAnswer ? output : [])].find(isError);
  if (line !== undefined) return `exit code ${codes[0]}, ${quoteValue(line, 120)}`;
  return isAnswer || output.length > 0 ? undefined : `exit code ${codes[0]}`;
}

/** For output that no row recognizes. Tools report a finding with exit code 1, and their own trouble with another. */
export function findUnexplainedCode(asked: Asked, seen: Seen): string | undefined {
  const [first = ''] = readLines(seen.stdout);
  const usual = errorHeading.test(first) ? [] : [1];
  const answers = [...usual, ...(asked.shell?.answeringCodes ?? [])];
  const code = listUndeclaredCodes(asked, seen).find((each) => !answers.includes(each));
  return code === undefined ? undefined : `exit code ${code}`;
}

/** Matches `ERROR:  column …` of a server, `psql:<stdin>:12: ERROR:  …`, and psql's own `psql: error: …`. */
const sqlError = /^(?:psql:\S* )?(?:(?:ERROR|FATAL|PANIC): |error: )/;

/** A paste has no exit code, and the rows of an earlier statement may well match the page. */
export function findPastedSqlError(asked: Asked, seen: Seen): string | undefined {
  if (!usesPsql(asked) || !seen.isPasted || expectsFailure(asked)) return undefined;
  const line = readLines(seen.stdout).find((each) => sqlError.test(each));
  return line === undefined ? undefined : quoteValue(line, 120);
}

function expectsFailure({ expectedCode, code, language }: Asked): boolean {
  const isHandled = language !== 'sql' && code.includes('||');
  return isHandled || expectedCode === 'failure' || listExitCodes(expectedCode).some(Boolean);
}

/** For a paste in place of the exit code, by which alone its step is judged. */
export function findPastedComplaint({ stdout }: Seen): string | undefined {
  const line = renderLines(decode(stdout)).find((each) => ownComplaint.test(each));
  return line === undefined ? undefined : quoteValue(line, 120);
}

/** Returns a line that reads like an error of this command. It may also be a part of its answer, such as a line of a log. */
export function findErrorLine(code: string, text: string): string | undefined {
  const words = code.split(/[\s|;&()'"]+/);
  const isSigned = (line: string) =>
    message.test(line) && words.includes(line.split(': ')[0] ?? '') && !warning.test(line);
  return renderLines(text)
    .map(cutQuote)
    .find(
      (line) =>
        /^(?:error|fatal|traceback|usage)\b/i.test(line) ||
        ownComplaint.test(line) ||
        sqlError.test(line) ||
        isSigned(line),
    );
}

/** A paste has no exit code, so only an error that one of the step's own programs has signed counts. */
function findPastedError(asked: Asked, { stdout }: Seen): string | undefined {
  if (expectsFailure(asked)) return undefined;
  const words = asked.code.split(/[\s|;&()'"]+/);
  const line = readLines(stdout).find(
    (each) => words.includes(each.split(': ')[0] ?? '') && errorWords.test(each) && isError(each),
  );
  return line === undefined ? undefined : quoteValue(line, 120);
}

function isError(line: string): boolean {
  return (message.test(line) || errorWords.test(line)) && !warning.test(line);
}

function listCodes({ ending, pipeCodes = [] }: Seen): readonly number[] {
  const exitCode = ending !== undefined && 'exitCode' in ending ? (ending.exitCode ?? 0) : 0;
  // A program before `head` ends with 141.
  return [exitCode, ...pipeCodes.filter((code) => code !== 141)].filter((code) => code !== 0);
}

/** A complaint that a tool only quotes is not its own. */
function readLines(bytes: Uint8Array): readonly string[] {
  return renderLines(decode(bytes)).map(cutQuote);
}
