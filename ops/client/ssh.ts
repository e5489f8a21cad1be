// Access to a host over ssh, with one login per operation.

import * as shlex from 'shlex';
import { Failure } from '../cli/failure.ts';
import { type ProcessResult, runProgram } from '../cli/run-program.ts';
import { announceStart, startLine } from './greeting.ts';

/** Path of the node's configuration, as a shell expression for its host. */
export const configWord = `"\${ENGRAM_CONFIG:-/etc/engram/engram.toml}"`;
/** The node's program, as a shell expression for after `sudo`, whose own PATH lacks /usr/local/bin on RHEL and its kin. */
export const engramWord = '"$(command -v engram || echo /usr/local/bin/engram)"';
/** Stopping and starting a service may take that long. */
const hostMs = 5 * 60_000;

export type Remote = {
  /** Runs a POSIX script and returns its result, whatever the exit code is. */
  run(script: string, input?: string): Promise<ProcessResult>;
  /** Runs a POSIX script and returns its stdout. `otherwise`: error message, which follows the node's name. */
  runOrThrow(script: string, otherwise: string, input?: string): Promise<string>;
  readConfig(): Promise<string>;
  /** Writes atomically. An existing file keeps its owner and mode. */
  writeConfig(text: string): Promise<void>;
};

/** The command that logs in without asking anything. */
export function loginTo(host: string): readonly string[] {
  return ['ssh', '-o', 'BatchMode=yes', '-o', 'ConnectTimeout=5', host];
}

/** The exit code of ssh's own errors. */
export const loginFailed = 255;

export function adviseOnLogin(node: string): string {
  return `\`ssh ${node}\` must work without a prompt; if the host has another name, add \`Host ${node}\` with its \`HostName\` to ~/.ssh/config`;
}

/** Runs a POSIX script. The result has nothing of what a successful login prints by itself. */
export function runOverSsh(
  host: string,
  script: string,
  environment: NodeJS.ProcessEnv,
  timeoutMs: number,
  input?: string | Buffer,
): Promise<ProcessResult> {
  return runProgram(
    [...loginTo(host), announceStart(script)],
    environment,
    timeoutMs,
    input,
    startLine,
  );
}

/** The same for one line without `'`, `!` or `\`, which also passes through a login shell such as tcsh or fish. */
export function runInAnyShell(
  host: string,
  line: string,
  environment: NodeJS.ProcessEnv,
  timeoutMs: number,
  input?: string,
): Promise<ProcessResult> {
  const command = `sh -c ${shlex.quote(announceStart(line))}`;
  return runProgram([...loginTo(host), command], environment, timeoutMs, input, startLine);
}

export function isHostName(word: string): boolean {
  return /^\w[\w.@-]*$/.test(word);
}

export function requireHost(word: string): string {
  if (isHostName(word)) return word;
  throw new Failure('usage', `Unexpected node \`${word}\`, expected the name of a host`);
}

/** Hosts separated by commas or spaces. Refuses what ssh could take for an option. */
export function parseHosts(text: string | undefined, option: string): readonly string[] {
  const hosts = text?.trim().split(/[\s,]+/) ?? [];
  if (hosts.every(isHostName)) return hosts;
  throw new Failure('usage', `Unexpected ${option} \`${text}\`, expected names of hosts`);
}

export function remoteOn(node: string, environment: NodeJS.ProcessEnv): Remote {
  const run: Remote['run'] = (script, input) =>
    runOverSsh(node, script, environment, hostMs, input);
  const runOrThrow: Remote['runOrThrow'] = async (script, otherwise, input) => {
    const { code, out, err } = await run(script, input);
    if (code === 0) return out;
    throw new Failure('check-failed', `${node} ${otherwise}`, {
      details: `${out}${err}`.split('\n').filter((line) => line.trim() !== ''),
      hint:
        code === loginFailed
          ? adviseOnLogin(node)
          : `see \`ssh ${node} systemctl status engram\`; fix the cause and run the same command again: it continues from here`,
    });
  };
  return {
    run,
    runOrThrow,
    readConfig: async () => {
      const text = await runOrThrow(`cat ${configWord}`, 'did not return its configuration');
      // What was lost in decoding would be written to another host.
      if (!text.includes('\uFFFD') && !text.includes('\0')) return text;
      throw new Failure('check-failed', `The configuration of ${node} is not UTF-8`, {
        hint: 'save it as UTF-8',
      });
    },
    writeConfig: async (text) => {
      // Root owns the file and its folder.
      const script = `set -e
mkdir -p "$(dirname "$1")"
[ ! -e "$1" ] || cp -p "$1" "$1.new"
tee "$1.new" > /dev/null
mv "$1.new" "$1"`;
      await runOrThrow(
        `sudo sh -c ${shlex.quote(script)} sh ${configWord}`,
        'did not accept its configuration',
        text,
      );
    },
  };
}
