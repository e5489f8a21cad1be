// Checks the exit code, and explains its meaning in a shell.
import { listExitCodes } from '../../model/exit-code.ts';
import type { Expectation } from '../../model/expectation.ts';
import type { Ending } from '../../model/observation.ts';
import type { Mismatch } from '../../model/verdict.ts';

type ExitCodeExpectation = Extract<Expectation, { kind: 'exit-code' }>;
type Ended = Extract<Ending, { kind: 'completed' | 'shell-exited' }>;

interface InnerFailure {
  /** The line of the command that has failed, as the end of a phrase. Empty if it needs no mention. */
  readonly place: string;
  /** More commands were to follow it. */
  readonly isEarly: boolean;
  /** The message about a job that has failed. */
  readonly job: string | undefined;
}

/**
 * Undefined if the exit code is as expected. A shell killed by a signal never matches a specific code. `failure` stands
 * for an answer of the program itself: a missing program and one that was killed have not answered.
 */
export function matchExitCode(
  expectation: ExitCodeExpectation,
  ending: Ended,
  { place, isEarly, job }: InnerFailure,
): Mismatch | undefined {
  const signal = ending.kind === 'shell-exited' ? ending.signal : null;
  const code = signal === null ? ending.exitCode : codeOfSignal(signal);
  const mismatch = (message: string): Mismatch => ({
    expectation: 'exit-code',
    span: expectation.span,
    message,
    diff: [],
  });
  const isExpected = signal === null && accepts(expectation, code);
  if (job !== undefined) return mismatch(job);
  if (isEarly)
    return mismatch(
      `Unexpected exit code \`${code}\`${meaning(code)}${place}, expected the step to reach its last command`,
    );
  if (!isExpected) {
    const what =
      signal === null
        ? `exit code \`${code}\`${meaning(code)}${place}`
        : `end of the shell by signal \`${signal}\` (exit code \`${code}\`)`;
    return mismatch(`Unexpected ${what}, expected ${wanted(expectation, code)}`);
  }
  return undefined;
}

function accepts({ code: expected }: ExitCodeExpectation, code: number | null): boolean {
  if (expected === 'any') return code === 0 || isAnswer(code);
  return expected === 'failure' ? isAnswer(code) : listExitCodes(expected).includes(code ?? -1);
}

function isAnswer(code: number | null): boolean {
  return code !== 0 && code !== 126 && code !== 127 && signalOfCode(code ?? 0) === undefined;
}

function wanted({ code: expected }: ExitCodeExpectation, code: number | null): string {
  if (expected === 'any') return 'an answer of the program itself';
  if (expected !== 'failure') return `\`${listExitCodes(expected).join('` or `')}\``;
  return code === 0 ? 'any but `0`' : 'a failure that the program itself reports';
}

function meaning(code: number | null): string {
  if (code === 126) return ' (not executable)';
  if (code === 127) return ' (command not found)';
  const signal = code === null ? undefined : signalOfCode(code);
  return signal === undefined ? '' : ` (killed by signal \`${signal}\`)`;
}

/** Shells report death by signal n as 128 + n. */
function signalOfCode(code: number): string | undefined {
  return listSignals().find(([, number]) => number === code - 128)?.[0];
}

function codeOfSignal(signal: string): number | null {
  const number = listSignals().find(([name]) => name === signal)?.[1];
  return number === undefined ? null : 128 + number;
}

/** It is not imported, because a browser loads the judge too. A paste has no exit code, so a browser never calls this. */
function listSignals(): readonly (readonly [string, number])[] {
  return Object.entries(process.getBuiltinModule('node:os').constants.signals);
}
