// Runs a command line of `runbook-lab`, and turns its errors into text and an exit code.
import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { LabError } from './error.ts';

type Streams = Readonly<Record<'writeOut' | 'writeErr', (text: string) => void>>;

export async function runCommandLine(
  args: readonly string[],
  streams: Streams,
  define: (program: Command) => void,
): Promise<number> {
  const program = new Command('runbook-lab')
    .configureOutput(streams)
    .helpCommand(false)
    .exitOverride();
  define(program);
  try {
    await program.parseAsync(args, { from: 'user' });
    return 0;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
    if (!(error instanceof LabError)) {
      streams.writeErr(`runbook-lab: this is a bug in runbook-lab\n${(error as Error).stack}\n`);
      return 70;
    }
    const lines = [error.message, ...error.details, ...(error.hint ? [error.hint] : [])];
    streams.writeErr(`runbook-lab: ${lines.join('\n  ')}\n`);
    return error.code === 'usage' ? 2 : 3;
  }
}

export function labOption(): Option {
  return new Option('--lab <name>', 'which lab, if several are running').env('RUNBOOK_LAB');
}

export function examples(...lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  $ runbook-lab ${line}`).join('\n')}`;
}

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

export function readDuration(text: string): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(text) ?? [];
  const ms = Number(amount) * (unitMs[unit] ?? 0);
  if (ms >= 1 && ms <= 168 * 3_600_000) return ms;
  throw new InvalidArgumentError('Expected a time up to 168h, such as 200ms, 30s or 5m.');
}

export function printNote(note: string): void {
  process.stderr.write(`note: ${note}\n`);
}
