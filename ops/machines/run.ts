// Runs the commands that set up machines.
import { Failure } from '../failure.ts';
import { runProgram } from '../run-program.ts';

/** Runs a short command and returns its stdout; throws if it fails. `input` is written to its stdin. */
export async function run(words: readonly string[], input = ''): Promise<string> {
  const { code, out, err } = await runProgram(words, process.env, 30_000, input);
  if (code === 0) return out;
  throw new Failure('could-not', `\`${words.join(' ')}\` failed`, {
    details: err.trim().split('\n'),
    hint: 'try `--hosts namespaces`',
  });
}
