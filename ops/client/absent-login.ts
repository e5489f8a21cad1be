// Ends a login early if its host is away. A shared connection to such a host says nothing for minutes, and a new one
// cannot tell it from a slow host until its own limit is reached. So a second login only tries to connect.
import type { Ran, Run } from '../../host/index.ts';
import { runProgram } from '../cli/run-program.ts';
import { shortWaitMs } from './absence.ts';
import { loginFailed } from './ssh.ts';

const seconds = shortWaitMs / 1_000;
const probeMs = 5_000;
/** What ssh says if nothing has reacted. A host that is slow to greet it, or one behind a proxy, gets other words. */
const unreached = /^ssh: connect to host .*: (?:\w+ timed out|No route to host)/m;

export type LoginWatch = {
  /** Resolves to true if the host seems to be away by other evidence. Only then is it probed. */
  readonly suspect: (host: string) => Promise<boolean>;
  /** Called when a login has printed something. */
  readonly hear?: () => void;
};

export function giveUpIfAbsent(
  run: Run,
  environment: NodeJS.ProcessEnv,
  { suspect, hear }: LoginWatch,
): Run {
  return async (host, command, input, { onOutput, signal } = {}) => {
    const absence = new AbortController();
    let isHeard = false;
    let absent: Ran | undefined;
    void suspect(host).then(async (isSuspect) => {
      const found = isSuspect && !isHeard ? await probe(host, environment) : undefined;
      if (found === undefined || isHeard) return;
      absent = found;
      absence.abort();
    });
    const ran = await run(host, command, input, {
      signal: signal ? AbortSignal.any([signal, absence.signal]) : absence.signal,
      onOutput: (out) => {
        isHeard = true;
        hear?.();
        onOutput?.(out);
      },
    });
    isHeard = true;
    return absent ?? ran;
  };
}

/** Resolves to the failure of a login if the host does not react in time. */
async function probe(host: string, environment: NodeJS.ProcessEnv): Promise<Ran | undefined> {
  const options = ['BatchMode=yes', 'ControlPath=none', `ConnectTimeout=${seconds}`];
  const words = ['ssh', ...options.flatMap((option) => ['-o', option]), host, 'true'];
  const [said] = unreached.exec((await runProgram(words, environment, probeMs)).err) ?? [];
  if (said === undefined) return undefined;
  return { code: loginFailed, out: '', err: `${said} (no answer within ${seconds} s)` };
}
