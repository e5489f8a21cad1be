// `swim ping`: sends a real SWIM ping and waits for the ack, using the `engram` program, which implements the protocol.
import { parseDuration } from '../duration.ts';
import { Failure } from '../failure.ts';
import { hostPrefix } from '../isolation/place.ts';
import { runInPlace } from '../isolation/run-in-place.ts';
import { ports } from '../layout.ts';
import { loginTo } from '../remote.ts';
import { runProgram } from '../run-program.ts';
import { requireNode } from '../state/nodes.ts';
import { chooseCluster, nameOrStartOne } from '../state/select.ts';
import { membersOf, targetsOf } from '../targets.ts';
import { quoteWord } from '../words.ts';

export type PingOptions = {
  readonly cluster?: string;
  readonly nodes?: string;
  readonly from?: string;
  readonly timeout: string;
  readonly json?: boolean;
};

/** Milliseconds added to the ping's timeout for the ssh login. */
const loginMs = 15_000;

/** Exit code 0 if the node answered, 1 on timeout. */
export async function swimPing(node: string, options: PingOptions): Promise<number> {
  const timeoutMs = parseDuration(options.timeout, '--timeout');
  const orderTo = (address: string): readonly string[] => [
    ...['engram', 'ping', address, '--node', node, '--timeout', `${timeoutMs}ms`],
    ...(options.json ? ['--json'] : []),
  ];
  if (options.nodes !== undefined && options.cluster === undefined) {
    const address = await addressOf(node, options.nodes);
    // Only hosts of the cluster are sure to have the program and access to the ports.
    return await pingFrom(options.from ?? (await anotherThan(node, options.nodes)), {
      order: orderTo(address),
      limitMs: timeoutMs + loginMs,
    });
  }
  const chosen = chooseCluster(options.cluster, nameOrStartOne);
  const { id } = requireNode(chosen.record, node);
  const { hosts, apiKey } = chosen.record;
  // A ping without the cluster's shared secret is ignored, and the operator's environment does not have the secret.
  const other = apiKey === undefined ? undefined : hosts.find((host) => host.id !== id)?.id;
  const chosenFrom = options.from ?? other;
  const from = chosenFrom === undefined ? null : requireNode(chosen.record, chosenFrom).id;
  return await runInPlace(chosen, [
    ...(from === null ? [] : hostPrefix(chosen.folder, from)),
    ...orderTo(`${id}:${ports.swim}`),
  ]);
}

/** The address that the members report. A node that they do not know gets the documented port. */
async function addressOf(node: string, nodes: string): Promise<string> {
  const members = await membersOf(await targetsOf(nodes, undefined));
  return members.find(({ id }) => id === node)?.swim_address || `${node}:${ports.swim}`;
}

async function anotherThan(node: string, nodes: string): Promise<string> {
  const members = await membersOf(await targetsOf(nodes, undefined));
  const other = members.find(({ id, state }) => id !== node && state === 'alive');
  if (other !== undefined) return other.id;
  throw new Failure('could-not', `No other node is alive to send the ping to \`${node}\``, {
    hint: 'name a host of the cluster with --from',
  });
}

async function pingFrom(
  host: string,
  { order, limitMs }: { readonly order: readonly string[]; readonly limitMs: number },
): Promise<number> {
  const login = loginTo(host);
  // If the nodes share a secret, only root and the service user can read it.
  const command = ['sudo', ...order].map(quoteWord).join(' ');
  const { code, out, err } = await runProgram([...login, command], process.env, limitMs);
  process.stdout.write(out);
  process.stderr.write(err);
  if (code === 0 || code === 1) return code;
  throw new Failure('could-not', `\`${command}\` did not run on ${host}`, {
    hint: `check that \`ssh ${host}\` works and that \`engram\` is installed there`,
  });
}
