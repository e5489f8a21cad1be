// Asks bash about code that it would misinterpret silently. For an unterminated here-document bash only prints a warning,
// ignores the rest of the script and ends with 0. A syntax error ends with 2, like the answer of many programs.

export interface SyntaxProblem {
  /** A sentence without a full stop. */
  readonly reason: string;
  /** Line in `code`, from 1. */
  readonly line: number;
}

// The messages of bash with `LC_ALL=C`.
const unfinished = /here-document at line (\d+) delimited by end-of-file \(wanted `(.*)'\)$/m;
const wrong = /^bash: line (\d+): (.*)$/m;

/** Runs `bash -n`, but only if `code` has a here-document or `expectsFailure`. Undefined if nothing is wrong. */
export async function findSyntaxProblem(
  code: string,
  expectsFailure: boolean,
): Promise<SyntaxProblem | undefined> {
  if (!expectsFailure && !/<<(?!<)/.test(code.replaceAll('<<<', ''))) return undefined;
  // Few steps get this far, so the others do not wait for the library.
  const { execa } = await import('execa');
  // Standard input instead of a file, because the step before may have emptied the temporary folder.
  const { stderr: words = '' } = await execa(
    'bash',
    ['--norc', '--noprofile', '-O', 'extglob', '-n'],
    {
      input: code,
      env: { LC_ALL: 'C', PATH: process.env['PATH'] ?? '/usr/bin:/bin' },
      extendEnv: false,
      cwd: '/',
      stdout: 'ignore',
      // Otherwise execa would handle signals, which the runner does itself:
      // https://github.com/sindresorhus/execa/blob/main/docs/termination.md#current-process-exit
      cleanup: false,
      // If bash is missing, the session reports that with a better message.
      reject: false,
    },
  );
  const [, start, delimiter] = unfinished.exec(words) ?? [];
  if (start !== undefined)
    return {
      reason: `The here-document has no end: its last line \`${delimiter}\` is missing`,
      line: Number(start),
    };
  const [, line, message] = expectsFailure ? (wrong.exec(words) ?? []) : [];
  return line === undefined
    ? undefined
    : { reason: `The commands are not valid shell code: ${message}`, line: Number(line) };
}
