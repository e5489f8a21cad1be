// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Talks to a script on the host that all who run pages on a target can reach. Locks and requests for approval are
// files there, so they need no server.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { PlannedTarget } from '../../model/plan.ts';
import { pollUntil } from '../../shell/poll.ts';
import { endProcessGroup } from '../../shell/process-group.ts';
import { quoteForBash } from '../../shell/quote.ts';
import { startBash } from '../../shell/start-bash.ts';

export interface LockHost {
  /** The command that enters it. If it is empty, that is this host. */
  readonly prefix: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

const answerMs = 30_000;
const releaseMs = 2000;

/** Without a target, it is this host. */
export function findLockHost(
  target: PlannedTarget | undefined,
  env: LockHost['env'],
  cwd: string,
): LockHost {
  const prefix = target?.lockPrefix ?? target?.prefix ?? [];
  return { prefix, env: { ...env, ...target?.env }, cwd };
}

/**
 * Starts the lines in a bash there, with the shared folder in `$folder`. `answer` resolves to what they first say after
 * `mark`, or else to the reason why they have said nothing. What is written to the shell later is their input.
 */
export function startScript(
  { prefix, env, cwd }: LockHost,
  lines: readonly string[],
  mark: string,
  signal: AbortSignal,
): { readonly shell: ChildProcess; readonly answer: Promise<string> } {
  const { child, startFailure } = startBash({ prefix, env, cwd, stdio: ['pipe', 'pipe', 'pipe'] });
  const script = [
    '{',
    `folder=${quoteForBash(env['RUNBOOK_LOCKS'] ?? '')}`,
    // `/dev/shm` has room even when the disk is full.
    '[[ $folder ]] || { folder=/dev/shm; [[ -d $folder ]] || folder=/tmp; }',
    'mkdir -p -- "$folder" || exit',
    ...lines,
    'exit; }',
  ];
  // The end of the connection is reported in place of an error of writing to it.
  child.stdin?.on('error', () => undefined).write(`${script.join('\n')}\n`);
  return { shell: child, answer: Promise.race([readAnswer(child, mark, signal), startFailure]) };
}

export function isRunning({ pid, exitCode, signalCode }: ChildProcess): boolean {
  return pid !== undefined && exitCode === null && signalCode === null;
}

export async function endShell(shell: ChildProcess): Promise<void> {
  shell.stdin?.end();
  const hasEnded = await pollUntil(() => !isRunning(shell), releaseMs);
  if (!hasEnded && shell.pid !== undefined) await endProcessGroup(shell.pid, releaseMs);
}

function readAnswer(child: ChildProcess, mark: string, signal: AbortSignal): Promise<string> {
  let output = '';
  let errors = '';
  child.stderr?.on('data', (chunk) => {
    errors = `${errors}${chunk}`.slice(-500);
  });
  const answered = new Promise<string>((resolve) => {
    child.stdout?.on('data', (chunk) => {
      output += chunk;
      const [, answer] = new RegExp(`${mark} (.*?)\\r?\\n`).exec(output) ?? [];
      if (answer !== undefined) resolve(answer);
    });
  });
  const ended = once(child, 'close', {
    signal: AbortSignal.any([signal, AbortSignal.timeout(answerMs)]),
  }).then(
    ([code]) => errors.trim() || `exit code ${code}`,
    () => (signal.aborted ? 'interrupted' : `no answer within ${answerMs / 1000}s`),
  );
  return Promise.race([answered, ended]);
}
