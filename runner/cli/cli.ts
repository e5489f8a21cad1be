// Runs one command line and returns the exit code. All errors are converted to messages and exit codes here.
import { type Command, CommanderError } from 'commander';
import { describeBug, isHostTrouble, isNothingToDo, isUserError } from '../errors.ts';
import { exitCodes } from '../system/exit-code.ts';
import type { Io } from '../system/io.ts';
import { version } from '../system/version.ts';
import { createProgram } from './program.ts';

/** `argv` without the program's name. Never throws: unexpected errors are printed as bugs. */
export async function cli(argv: readonly string[], io: Io): Promise<number> {
  const hasReports =
    ['run', 'merge'].includes(argv[0] ?? '') && argv.some((word) => word.startsWith('--report'));
  if (!hasReports) return await execute(argv, io);
  const { findOldReports, removeOldReports } = await import('../results/files/old-reports.ts');
  const old = findOldReports(argv, io.cwd);
  const exitCode = await execute(argv, io);
  try {
    if (exitCode !== exitCodes.pass) removeOldReports(old);
  } catch (error) {
    await reportError(error, io);
  }
  return exitCode;
}

async function execute(argv: readonly string[], io: Io): Promise<number> {
  let exitCode: number = exitCodes.pass;
  const program = createProgram(io, {
    version,
    called: argv[0],
    onExit: (code) => {
      exitCode = code;
    },
  });
  const written: { readonly to: 'stdout' | 'stderr'; readonly text: string }[] = [];
  for (const command of [program, ...program.commands]) collectOutput(command, written);
  try {
    await program.parseAsync([...argv], { from: 'user' });
    return exitCode;
  } catch (error) {
    const isHelp = error instanceof CommanderError && error.exitCode === 0;
    const shown = isHelp ? io : await maskErrors(argv, io);
    for (const { to, text } of written) await shown[to].write(text);
    return await reportError(error, shown);
  }
}

/** An error may quote an argument or a variable, such as a password that its parameter does not accept. */
async function maskErrors(argv: readonly string[], io: Io): Promise<Io> {
  const { createMasker } = await import('../mask/plan-masker.ts');
  const masker = createMasker(io.env);
  for (const word of argv) {
    const [, name = '', value = word] = /^(?:--[\w-]+=)?([\w-]+)=(.*)$/s.exec(word) ?? [];
    masker.learnVariables([[name, value]]);
  }
  const write = (text: string): Promise<void> => io.stderr.write(masker.maskKnown(text));
  return { ...io, stderr: { ...io.stderr, write } };
}

function collectOutput(
  command: Command,
  written: { readonly to: 'stdout' | 'stderr'; readonly text: string }[],
): void {
  command.exitOverride().configureOutput({
    writeOut: (text) => written.push({ to: 'stdout', text }),
    writeErr: (text) => written.push({ to: 'stderr', text: text.replace(noPath, helpfulNoPath) }),
  });
  const name = command.parent === null ? 'runbook' : `runbook ${command.name()}`;
  command.showHelpAfterError(`hint: \`${name} --help\` shows the arguments and options`);
}

const noPath = "error: missing required argument 'path'";
const helpfulNoPath =
  'error: No path given: specify files, folders or patterns, such as `.` for the working directory';

async function reportError(error: unknown, io: Io): Promise<number> {
  if (error instanceof CommanderError) {
    // Help or version was requested; commander has printed it already.
    return error.exitCode === 0 ? exitCodes.pass : exitCodes.usage;
  }
  if (isUserError(error)) {
    const hint = error.hint === undefined ? '' : `\nhint: ${error.hint}`;
    await io.stderr.write(`error: ${error.message}${hint}\n`);
    return isNothingToDo(error) ? exitCodes.error : exitCodes.usage;
  }
  if (isHostTrouble(error)) {
    await io.stderr.write(`error: ${error.message}\n`);
    return exitCodes.error;
  }
  await io.stderr.write(describeBug(error));
  return exitCodes.bug;
}
