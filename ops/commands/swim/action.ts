// `swim ping`: sends a real SWIM ping and waits for the ack, using the `engram` program, which implements the protocol.

import * as shlex from 'shlex';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { ports } from '../../client/ports.ts';
import { engramWord, runOverSsh } from '../../client/ssh.ts';
import { type Member, membersOf } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';

export type PingOptions = {
  readonly cluster?: string;
  readonly nodes?: string;
  readonly from?: string;
  readonly timeout: string;
  readonly json?: boolean;
};

/** Time added to the ping's timeout for the ssh login. */
const loginMs = 15_000;

/** Exit code 0 if the node answered, 1 on timeout. */
export async function swimPing(node: string, options: PingOptions): Promise<number> {
  const timeoutMs = parseDuration(options.timeout, '--timeout');
  const argsFor = (address: string): readonly string[] => [
    ...['engram', 'ping', address, '--node', node, '--timeout', `${timeoutMs}ms`],
    ...(options.json ? ['--json'] : []),
  ];
  const { testCluster, requireNode, locate } = await connect(options);
  if (testCluster === undefined) {
    const members = await membersOf(await locate());
    // A node that the members do not know gets the documented port.
    const address = members.find(({ id }) => id === node)?.swim_address || `${node}:${ports.swim}`;
    // Only hosts of the cluster are sure to have the program and access to the ports.
    return await pingFrom(options.from ?? anotherThan(node, members), {
      args: argsFor(address),
      limitMs: timeoutMs + loginMs,
    });
  }
  const args = argsFor(`${requireNode(node)}:${ports.swim}`);
  // A ping without the cluster's shared secret is ignored, and the operator's environment does not have the secret.
  const other = testCluster.hasKeys ? testCluster.hosts.find(({ id }) => id !== node) : undefined;
  const from = options.from ?? other?.id;
  return await testCluster.run(args, from === undefined ? undefined : requireNode(from));
}

function anotherThan(node: string, members: readonly Member[]): string {
  const other = members.find(({ id, state }) => id !== node && state === 'alive');
  if (other !== undefined) return other.id;
  throw new Failure('could-not', `No other node is alive to send the ping to \`${node}\``, {
    hint: 'name a host of the cluster with --from',
  });
}

async function pingFrom(
  host: string,
  { args, limitMs }: { readonly args: readonly string[]; readonly limitMs: number },
): Promise<number> {
  // If the nodes share a secret, only root and the service user can read it.
  const command = `sudo ${engramWord} ${shlex.join(args.slice(1))}`;
  const { code, out, err } = await runOverSsh(host, command, process.env, limitMs);
  process.stdout.write(out);
  process.stderr.write(err);
  if (code === 0 || code === 1) return code;
  throw new Failure('could-not', `\`${command}\` did not run on ${host}`, {
    hint: `check that \`ssh ${host}\` works and that \`engram\` is installed there`,
  });
}
