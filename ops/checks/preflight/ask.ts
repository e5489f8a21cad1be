// Collects tool versions on the operator's host, and the facts of every node's host with one ssh login each.
import { runProgram } from '../../cli/run-program.ts';
import { runOverSsh } from '../../client/ssh.ts';
import type { HostReport, OperatorFacts } from './checks.ts';
import { hostScript, readHostFacts } from './host-facts.ts';

export type Host = { readonly node: string; readonly address?: string };

/** Time for one login including the script. Unreachable peers take up to seven seconds. */
const hostTimeoutMs = 20_000;
const toolTimeoutMs = 5_000;

/** The tools are looked up in the PATH of `environment`. */
export async function askOperator(environment: NodeJS.ProcessEnv): Promise<OperatorFacts> {
  const [curl, jq, ssh, nothing] = await Promise.all([
    firstLine(['curl', '--version'], environment),
    firstLine(['jq', '--version'], environment),
    firstLine(['ssh', '-V'], environment),
    runProgram(['jq', '-e', '.'], environment, toolTimeoutMs),
  ]);
  return { tools: { curl, jq, ssh }, jqOnNothing: jq === null ? null : nothing.code };
}

/** Logs in to one host, which then also contacts the `peers`. */
export async function askHost(
  host: Host,
  peers: readonly string[],
  ports: { readonly http: number; readonly swim: number },
  environment: NodeJS.ProcessEnv,
): Promise<HostReport> {
  const before = Date.now();
  const ran = await runOverSsh(host.node, hostScript(peers, ports), environment, hostTimeoutMs);
  const facts = readHostFacts(ran.out, host.address);
  const last = ran.err.trim().split('\n').at(-1);
  return {
    node: host.node,
    facts:
      facts ??
      (last !== undefined && last !== ''
        ? last
        : `the login ended early (${ran.code ?? 'killed'})`),
    asked: [before, ran.firstAt],
  };
}

async function firstLine(
  args: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<string | null> {
  const { code, out, err } = await runProgram(args, environment, toolTimeoutMs);
  if (code === 127 || code === null) return null;
  // `ssh -V` prints to stderr.
  const line = (out.trim() || err.trim()).split('\n')[0] ?? '';
  return /^\S+[ -][\d.]\S*|^OpenSSH_[\w.]+/.exec(line)?.[0] ?? args[0] ?? line;
}
