// Entry point of `runbook-changes`.
import { CommanderError } from 'commander';
import { createProgram } from './commands/program.ts';
import { ChangesError } from './model/error.ts';

const exitCodes = { refused: 1, 'put back': 1, usage: 2, unsupported: 3, 'could-not': 3 } as const;

function reportError(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
  if (!(error instanceof ChangesError)) {
    process.stderr.write(
      `runbook-changes: this is a bug in runbook-changes\n${(error as Error).stack}\n`,
    );
    return 70;
  }
  const { kind, message, hint } = error;
  process.stderr.write(
    `${exitCodes[kind] === 1 ? kind : 'runbook-changes'}: ${message}\n${hint ? `hint: ${hint}\n` : ''}`,
  );
  return exitCodes[kind];
}

// A reader such as `head` may leave early.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});
createProgram()
  .parseAsync()
  .catch((error: unknown) => {
    process.exitCode = reportError(error);
  });
