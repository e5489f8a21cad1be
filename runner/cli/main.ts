#!/usr/bin/env node
// Entry point: connects the command line to the process (arguments, streams, signals, exit code).
import { enableCompileCache } from 'node:module';
import { describeBug, HostTrouble } from '../errors.ts';
import { CtrlC, waitingNote } from '../system/ctrl-c.ts';
import { exitCodes } from '../system/exit-code.ts';
import { version } from '../system/version.ts';
import { toOutput } from './output.ts';

const interrupt = new AbortController();
const ctrlC = new CtrlC(() => process.stderr.write(`\n${waitingNote}.\n`));

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    if (!interrupt.signal.aborted) {
      interrupt.abort(signal === 'SIGINT' ? ctrlC : signal);
      return;
    }
    if (ctrlC.repeat()) return;
    // With no step left to kill, skip the teardown, but still end all child processes.
    process.stderr.write('\nEnded at once. Teardown has not run to its end, if there is one.\n');
    import('./end-own-runs.ts').then(
      ({ endOwnRuns }) => {
        endOwnRuns();
        process.exit(exitCodes.interrupted);
      },
      () => process.exit(exitCodes.interrupted),
    );
  });
}

for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
  process.on(event, (error: unknown) => {
    process.stderr.write(describeBug(error));
    process.exitCode = exitCodes.bug;
    // Teardown still runs; the exit code remains that of a bug.
    interrupt.abort(event);
  });
}

// `runbook list | head` closes the pipe early.
process.stdout.on('error', onBrokenOutput);
process.stderr.on('error', onBrokenOutput);

let isOutputBroken = false;

/** Teardown still runs. */
function onBrokenOutput(error: NodeJS.ErrnoException): void {
  if (error.code === undefined) throw error;
  // `EIO`: the terminal was closed.
  if (error.code !== 'EPIPE' && error.code !== 'EIO' && !isOutputBroken) {
    isOutputBroken = true;
    // The error of the last output arrives after the exit code.
    if (process.exitCode !== exitCodes.bug) process.exitCode = exitCodes.error;
    process.stderr.write(`error: ${new HostTrouble('Cannot write the output', error).message}\n`);
  }
  interrupt.abort(error.code);
}

const stdout = toOutput(process.stdout);
const stderr = toOutput(process.stderr, stdout.flush);
process.on('exit', stdout.flush);
// Nothing is left to do at this point, and an explicit exit skips the disposal of the heap.
process.once('beforeExit', () => process.exit());

async function main(argv: readonly string[]): Promise<number> {
  // Halves the startup time. Static imports would be loaded before the cache is enabled.
  enableCompileCache();
  const { cli } = await import('./cli.ts');
  return await cli(argv, {
    stdin: {
      get isTerminal() {
        return process.stdin.isTTY === true;
      },
      readLine: async (signal) =>
        (await import('./line-reader.ts')).readLine(process.stdin, signal),
      openTerminal: async (signal) =>
        (await import('../system/terminal.ts')).openTerminal({
          input: process.stdin,
          output: process.stdout,
          signal,
        }),
    },
    stdout: stdout.output,
    stderr: stderr.output,
    cwd: process.cwd(),
    env: process.env,
    signal: interrupt.signal,
  });
}

const argv = process.argv.slice(2);
if (argv.length === 1 && argv[0] === '--version') {
  // Called often by scripts and prompts, so no module is loaded for it.
  process.stdout.write(`${version}\n`);
} else {
  void main(argv).then((exitCode) => {
    // The last output may fail too.
    stdout.flush();
    process.exitCode ??= exitCode;
  });
}
