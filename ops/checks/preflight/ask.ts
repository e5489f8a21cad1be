// Collects tool versions on the operator's host, and the facts of every node's host with one ssh login each.
import { createSsh, readSections } from '../../../host/index.ts';
import { runProgram } from '../../cli/run-program.ts';
import type { HostReport, OperatorFacts } from './checks.ts';
import { hostScript, readHostFacts } from './host-facts.ts';

export type Host = { readonly node: string; readonly address?: string };

/** Time for one login including the script. */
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
  const askedAt = Date.now();
  let answeredAt: number | undefined;
  const onOutput = (out: string): void => {
    if (answeredAt === undefined && readSections(out).has('clock')) answeredAt = Date.now();
  };
  const run = createSsh(environment, hostTimeoutMs);
  const script = Buffer.from(hostScript(peers, ports));
  const { code, out, err } = await run(host.node, 'sh -s', script, { onOutput });
  const facts = readHostFacts(
    { host: host.node, sections: readSections(out), between: [askedAt, answeredAt ?? Date.now()] },
    peers,
    host.address,
  );
  const reason = err.trim().split('\n').at(-1) || `the login ended early (${code ?? 'killed'})`;
  return { node: host.node, facts: facts ?? reason };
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
