import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Failure } from '../../cli/failure.ts';
import { announceStart, dropGreeting } from '../../client/greeting.ts';
import { adviseOnLogin, engramWord, loginFailed, loginTo, requireHost } from '../../client/ssh.ts';

/** The position of the program in `sudo -u engram env A=b engram …`; -1 for any other command. */
function locateEngram(words: readonly string[]): number {
  if (words[0] !== 'sudo') return -1;
  const at = words.findIndex((word, index) => {
    const isValue = /^-[ug]$/.test(words[index - 1] ?? '');
    return index > 0 && !isValue && !/^(?:-|env$|\w+=)/.test(word);
  });
  return words[at] === 'engram' ? at : -1;
}

export async function runSsh(node: string, given: readonly string[]): Promise<number> {
  const words = given[0] === '--' ? given.slice(1) : given;
  if (words.length === 0) throw new Failure('usage', 'Expected a command after the node');
  // Plain words are quoted too: `A=b`, `time` and zsh's `=ls` mean something to a shell.
  const quoted = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`);
  const at = locateEngram(words);
  const command = (at < 0 ? quoted : quoted.with(at, engramWord)).join(' ');
  const [program = '', ...args] = loginTo(requireHost(node));
  const child = spawn(program, [...args, announceStart(command)], {
    stdio: ['inherit', 'pipe', 'pipe'],
  });
  await once(child, 'spawn').catch((error: Error) => {
    throw new Failure('could-not', `Could not run ssh: ${error.message}`, {
      hint: 'install the OpenSSH client',
    });
  });
  const explain = (text: string) => process.stderr.write(`${text}hint: ${adviseOnLogin(node)}\n`);
  child.stdout.pipe(dropGreeting((text) => process.stderr.write(text))).pipe(process.stdout);
  child.stderr.pipe(dropGreeting(explain)).pipe(process.stderr);
  // As in `… | head`.
  process.stdout.once('error', () => child.stdout.destroy());
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => {
      child.kill(signal);
      process.kill(process.pid, signal);
    });
  const [code] = await once(child, 'close');
  return code ?? loginFailed;
}
