// Parses the arguments, runs the command and determines the exit code.
import { type Command, CommanderError } from 'commander';
import {
  bugExitCode,
  Delegated,
  describeFailure,
  exitCodes,
  Failure,
  refusedByDisk,
} from '../cli/failure.ts';
import { applySettings } from '../cli/settings.ts';
import { foreignAnswers } from '../client/answers/foreign.ts';
import { createProgram } from './program.ts';

/** Runs one command line and returns its exit code. */
export async function runCli(args: readonly string[]): Promise<number> {
  let code = 0;
  try {
    // `config` shows where each setting comes from, so the files must not be copied into the environment first.
    if (args[0] !== 'config') applySettings(process.env);
    const program = createProgram((chosen) => (code = chosen), args[0]);
    program.hook('preAction', (_, command) => delegateToPod(command, args));
    await program.parseAsync(args, { from: 'user' });
    noteForeignAnswers(undefined);
    return code;
  } catch (error) {
    const failed = explain(refusedByDisk(error) ?? error, args.includes('--json'));
    noteForeignAnswers(error);
    return failed;
  }
}

/** Only commands that contact the nodes of a real cluster. */
async function delegateToPod(command: Command, args: readonly string[]): Promise<void> {
  const pod = process.env['ENGRAM_OPS_POD'];
  if (!pod || command.getOptionValue('cluster')) return;
  if (!command.options.some(({ envVar }) => envVar === 'CLUSTER_NODES')) return;
  // A restore replaces the volumes, which takes the rights of the operator's own kubectl.
  if (command.parent?.name() === 'backup' && command.name() === 'restore') return;
  throw new Delegated(await (await import('../connect/operator-pod.ts')).runInPod(pod, args));
}

/** A command may go on without a node's answer. If that answer was foreign, it explains the command's result. */
function noteForeignAnswers(error: unknown): void {
  const all = foreignAnswers();
  const [first] = all;
  if (
    first === undefined ||
    all.some(({ hint }) => error instanceof Failure && error.hint === hint)
  )
    return;
  const lines = [...all.map(({ message }) => `note: ${message}`), `hint: ${first.hint}`];
  process.stderr.write(`${lines.join('\n')}\n`);
}

function explain(error: unknown, json: boolean): number {
  if (error instanceof Delegated) return error.exitCode;
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : exitCodes.usage;
  if (error instanceof Failure) {
    const { kind, message, details, hint } = error;
    if (json)
      process.stdout.write(`${JSON.stringify({ error: { kind, message, details, hint } })}\n`);
    process.stderr.write(describeFailure(error));
    return exitCodes[kind];
  }
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  process.stderr.write(`engram-ops: this is a bug in engram-ops\n${stack}\n`);
  return bugExitCode;
}
